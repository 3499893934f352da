// Replicated state from plain functions.

export { checked, type StandardSchema } from "./checked.ts";
export { type Data, isSameData } from "./data.ts";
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
export type { CommandFailure } from "./engine/failures.ts";
export type { StateSize } from "./engine/table-engine.ts";
export type { StateLimits } from "./limits.ts";
export { localState, type LocalState, type LocalStateOptions } from "./local-state.ts";
export { isRefusal, refusal, refusalOf, type Refusal, type RefusalsOf } from "./refusal.ts";
export { maxKeyLength, maxPageEntries, table } from "./table.ts";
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
} from "./table.ts";

// For programs that carry calls between a caller and a node, such as a server or a client.

export { batchCaller } from "./batch.ts";
export { type Call, copyCall, copyCallOrBatch, emptyQuery } from "./call.ts";
export { commandCallers, commandPlanners, queryCallers, queryWatchers } from "./callers.ts";
export {
  type CallName,
  decodeCall,
  decodeCallOrBatch,
  decodeCalls,
  encodeCall,
} from "./request.ts";
export { answerOf, decodeResult, encodeFailure, encodeResult } from "./result.ts";
export type { CallResult, Place } from "./result.ts";
export type { Watcher } from "./watches/shared-watch.ts";
