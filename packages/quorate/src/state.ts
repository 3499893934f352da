// The building blocks for defining a replicated state. This entry point also works in browsers.

export { codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
export {
  checked,
  defineState,
  isRejection,
  localState,
  rejection,
  rejectionOf,
  table,
} from "@quorate/state";
export type {
  Change,
  Context,
  Data,
  Definition,
  Page,
  PageRequest,
  PlainData,
  ReadableTable,
  ReadableTables,
  Rejection,
  RejectionsOf,
  State,
  Table,
  WritableTable,
  WritableTables,
} from "@quorate/state";
export * from "@quorate/locks";
