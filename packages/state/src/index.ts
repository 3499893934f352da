// Replicated state from plain functions. The folders, in the order in which a write passes them:
//
//   definition/   what an author writes: tables, commands, queries and rejections
//   callers/      turns `call.counters.add(input)` into a request
//   protocol/     the bytes of requests and results
//   data/         plain data and its bytes, used by all other folders
//   engine/       runs commands on the leader, and commits their writes on every node
//   store/        the committed records, outside of the JavaScript heap
//   watches/      runs a query again when its result may have changed
//   changes/      the change feed, from a node to a reader

export type {
  Batch,
  BatchOptions,
  Calls,
  Change,
  Changes,
  ChangesOptions,
  PlannedCall,
  PlannedCalls,
  Reads,
  Watches,
  WatchOptions,
} from "./callers/caller-types.ts";
export { type Data, isSameData } from "./data/plain-data.ts";
export { checked, type StandardSchema } from "./definition/checked.ts";
export {
  type Context,
  defineState,
  type Definition,
  type Migration,
  type State,
} from "./definition/definition.ts";
export {
  isRejection,
  rejection,
  type Rejection,
  rejectionOf,
  type RejectionsOf,
} from "./definition/rejection.ts";
export {
  maxKeyLength,
  maxPageEntries,
  type Page,
  type PageRequest,
  type PlainData,
  type ReadableTable,
  type ReadableTables,
  type SetOptions,
  table,
  type Table,
  type WritableTable,
  type WritableTables,
} from "./definition/table.ts";
export type { DatabaseStatus } from "./engine/database-status.ts";
export type { Engine, EngineContext, EngineRun, Inspection } from "./engine/engine.ts";
export type { CommandFailure } from "./engine/failures.ts";
export type { StateSize } from "./engine/table-engine.ts";
export type { Call } from "./protocol/call.ts";
export type { StateLimits } from "./limits.ts";
export { localState, type LocalState, type LocalStateOptions } from "./local-state.ts";
export { traceWith } from "./tracing/span.ts";
