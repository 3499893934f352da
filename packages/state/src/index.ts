// Replicated state from plain functions.

export { checked, type StandardSchema } from "./checked.ts";
export { batchCaller } from "./batch.ts";
export {
  commandCallers,
  commandPlanners,
  queryCallers,
  queryWatchers,
  type Invoke,
} from "./callers.ts";
export { isSameData, type Data } from "./data.ts";
export { defineState } from "./definition.ts";
export type {
  Batch,
  Calls,
  Change,
  Changes,
  ChangesOptions,
  Context,
  Definition,
  Migration,
  PlannedCall,
  PlannedCalls,
  Reads,
  State,
  Watches,
  WatchOptions,
} from "./definition.ts";
export { type Call, copyCall, copyCallOrBatch, emptyQuery } from "./call.ts";
export { decodeCall, decodeCallOrBatch, decodeCalls, encodeCall } from "./request.ts";
export type { CallName } from "./request.ts";
export type { CommandFailure } from "./engine/failures.ts";
export type { StateSize } from "./engine/table-engine.ts";
export { localState, type LocalState, type LocalStateOptions } from "./local-state.ts";
export { refusal, refusalOf, type Refusal, type RefusalsOf } from "./refusal.ts";
export {
  answerOf,
  decodeResult,
  encodeFailure,
  encodeResult,
  type CallResult,
  type Place,
} from "./result.ts";
export type { StateLimits } from "./limits.ts";
export type { Watcher } from "./watches/shared-watch.ts";
export { maxKeyLength, maxPageEntries, table } from "./table.ts";
export type {
  Page,
  PageRequest,
  ReadableTable,
  ReadableTables,
  SetOptions,
  Table,
  WritableTable,
  WritableTables,
} from "./table.ts";
