// The parts that only Quorate's own packages use. They trust their arguments, and may change in any
// release.

export { encodeBody } from "./protocol/call.ts";
export { CallerSession, type OpenedSession } from "./callers/caller-session.ts";
export { changeFollowers, followChanges } from "./changes/follow.ts";
export { changesPath } from "./changes/page.ts";
export { ChangePages } from "./changes/change-pages.ts";
export { heapBytesOf } from "./data/plain-data.ts";
export { bytesOf, DataReader, DataWriter } from "./data/encoding.ts";
export type { ChangesPage, ChangesRequest, StoredChange } from "./engine/change-feed.ts";
export { releaseOutdated } from "./engine/failures.ts";
export { migratePath, type MigrationStatus } from "./engine/migrations.ts";
export type { CopyPart, CopyPosition, CopyRequest } from "./engine/table-copy.ts";
export {
  type ChangeListener,
  TableEngine,
  type TableEngineOptions,
} from "./engine/table-engine.ts";
export { type Memory, resolveLimits } from "./limits.ts";
export {
  type CallOutcome,
  decodeOutcome,
  dependsOnRelease,
  encodeOutcome,
  errorOf,
  rejection,
} from "./protocol/outcome.ts";
export {
  type CallRequest,
  decodeRequest,
  encodeRequest,
  isBundleRequest,
  keyShape,
  markRetry,
  type NumberedCall,
  type Request,
  type SessionName,
  TABLES,
} from "./protocol/request.ts";
export { resultOf } from "./protocol/result.ts";
export type { ReadObserver } from "./watches/read-observer.ts";
export type { Watcher } from "./watches/shared-watch.ts";
export { Watches } from "./watches/watches.ts";
export { bundleSize, decodeBundle } from "./protocol/bundle.ts";
export { Bundler, type Shipment } from "./callers/bundler.ts";
export { recordChecksum } from "./store/checksum.ts";
export { withOptionalInput } from "./callers/query-arguments.ts";
export { isReservedName } from "./definition/reserved-names.ts";
