// Replicated state from plain functions.

export { checked } from "./checked.ts";
export type { StandardSchema } from "./checked.ts";
export type { CommandFailure } from "./apply.ts";
export { batchCaller } from "./batch.ts";
export { commandCallers, commandPlanners, queryCallers, queryWatchers } from "./callers.ts";
export type { Invoke } from "./callers.ts";
export { CallerSession } from "./caller-session.ts";
export type { NumberedCall } from "./caller-session.ts";
export { isSameData } from "./data.ts";
export type { Data } from "./data.ts";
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
  decodeCall,
  decodeCalls,
  encodeCall,
  encodeCloseSession,
  encodeKeepSession,
  encodeOpenSession,
  encodeRestore,
} from "./entry.ts";
export type { Call, CallName } from "./entry.ts";
export type { StateHash } from "./hash-history.ts";
export { localState } from "./local-state.ts";
export type { LocalState, LocalStateOptions } from "./local-state.ts";
export { refusal, refusalOf } from "./refusal.ts";
export type { Refusal, RefusalsOf } from "./refusal.ts";
export { emptyQuery, ReplicatedState, TIME_STEP_MS } from "./replicated-state.ts";
export type { ReplicatedStateOptions, StateSize } from "./replicated-state.ts";
export { answerOf, decodeResult, encodeFailure, encodeResult } from "./result.ts";
export type { CallResult, Place } from "./result.ts";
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
