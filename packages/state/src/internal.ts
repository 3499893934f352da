// The parts that only Quorate's own packages use. They trust their arguments, and may change in any
// release.

export { encodeBody } from "./call.ts";
export { CallerSession, type OpenedSession } from "./caller-session.ts";
export { changeFollowers, followChanges } from "./changes/follow.ts";
export { changesPath } from "./changes/page.ts";
export { ChangePages } from "./changes/pages.ts";
export { heapBytesOf } from "./data.ts";
export { bytesOf, DataReader, DataWriter } from "./encoding.ts";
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
} from "./outcome.ts";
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
} from "./request.ts";
export { resultOf } from "./result.ts";
export type { ReadObserver } from "./watches/read-observer.ts";
export type { Watcher } from "./watches/shared-watch.ts";
export { Watches } from "./watches/watches.ts";
export { bundleSize, decodeBundle } from "./bundle.ts";
export { Bundler, type Shipment } from "./bundler.ts";
export { recordChecksum } from "./store/checksum.ts";
export { withOptionalInput } from "./query-arguments.ts";
export { isReservedName } from "./reserved-names.ts";
