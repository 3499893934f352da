// Replicated state from plain functions.

export { checked, type StandardSchema } from "./definition/checked.ts";
export { type Data, isSameData } from "./data/plain-data.ts";
export { defineState } from "./definition/definition.ts";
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
} from "./definition/definition.ts";
export type { CommandFailure } from "./engine/failures.ts";
export type { StateSize } from "./engine/table-engine.ts";
export type { StateLimits } from "./limits.ts";
export { localState, type LocalState, type LocalStateOptions } from "./local-state.ts";
export {
  isRefusal,
  refusal,
  refusalOf,
  type Refusal,
  type RefusalsOf,
} from "./definition/refusal.ts";
export { maxKeyLength, maxPageEntries, table } from "./definition/table.ts";
export type {
  Page,
  PageRequest,
  PlainData,
  ReadableTable,
  ReadableTables,
  SetOptions,
  Table,
  WritableTable,
  WritableTables,
} from "./definition/table.ts";

// For programs that carry calls between a caller and a node, such as a server or a client.

export { batchCaller } from "./callers/batch.ts";
export { type Call, copyCall, copyCallOrBatch, emptyQuery } from "./protocol/call.ts";
export { commandCallers, commandPlanners, queryCallers, queryWatchers } from "./callers/callers.ts";
export {
  type CallName,
  decodeCall,
  decodeCallOrBatch,
  decodeCalls,
  encodeCall,
} from "./protocol/request.ts";
export { answerOf, decodeResult, encodeFailure, encodeResult } from "./protocol/result.ts";
export type { CallResult, Place } from "./protocol/result.ts";
export type { Watcher } from "./watches/shared-watch.ts";
