// Replicated state from plain functions.

export { checked, type StandardSchema } from "./checked.ts";
export type { CommandFailure } from "./apply.ts";
export { batchCaller } from "./batch.ts";
export {
  commandCallers,
  commandPlanners,
  queryCallers,
  queryWatchers,
  type Invoke,
} from "./callers.ts";
export { CallerSession, type NumberedCall } from "./caller-session.ts";
export { isSameData, type Data } from "./data.ts";
export { defineState } from "./definition.ts";
export type {
  Batch,
  Calls,
  Context,
  Definition,
  PlannedCall,
  PlannedCalls,
  Reads,
  State,
  Watches,
  WatchOptions,
} from "./definition.ts";
export {
  copyCall,
  copyCallOrBatch,
  decodeCall,
  decodeCallOrBatch,
  decodeCalls,
  encodeCall,
  encodeCloseSession,
  encodeKeepSession,
  encodeOpenSession,
  encodeRestore,
} from "./entry.ts";
export type { Call, CallName } from "./entry.ts";
export type { EntryHash, StateHash } from "./data-hash.ts";
export { localState, type LocalState, type LocalStateOptions } from "./local-state.ts";
export { refusal, refusalOf, type Refusal, type RefusalsOf } from "./refusal.ts";
export { emptyQuery, ReplicatedState, TIME_STEP_MS } from "./replicated-state.ts";
export type { ReplicatedStateOptions, StateSize } from "./replicated-state.ts";
export {
  answerOf,
  decodeResult,
  encodeFailure,
  encodeResult,
  type CallResult,
  type Place,
} from "./result.ts";
export type { StateLimits } from "./rules.ts";
export type { Watcher } from "./watches.ts";
export { maxPageEntries, table } from "./table.ts";
export type {
  Page,
  PageRequest,
  ReadableTable,
  ReadableTables,
  Table,
  WritableTable,
  WritableTables,
} from "./table.ts";
