// Builds replicated state out of plain functions. The directories are listed in the order that a
// write passes through them:
//
//   definition/   what the user writes: tables, commands, queries and rejections
//   callers/      turns `call.counters.add(input)` into a request
//   protocol/     the wire format for requests and results
//   data/         plain data and its encoding, used by all the other directories
//   engine/       runs commands on the leader and commits their writes on every node
//   store/        stores committed records outside the JavaScript heap
//   watches/      reruns a query whenever its result may have changed
//   changes/      streams the change feed from a node to a reader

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
export { markAsGuard } from "./definition/guard.ts";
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
