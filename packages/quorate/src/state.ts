// The parts that define a replicated state. This entry point also runs in browsers.

export { codeOf, isQuorateError, QuorateError } from "@quorate/contracts";
export * from "@quorate/locks";
export {
  checked,
  defineState,
  isRefusal,
  localState,
  refusal,
  refusalOf,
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
  Refusal,
  RefusalsOf,
  State,
  Table,
  WritableTable,
  WritableTables,
} from "@quorate/state";
