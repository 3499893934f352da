// Helpers for everything that implements or drives a port: adapters, nodes and simulators.

// Codecs
export { createCodec, decodeFailed } from "./create-codec.ts";
export type { CodecOptions, Format } from "./create-codec.ts";
export { entryKinds, headerFields, visitFields, voteRefusals } from "@quorate/core/message-fields";
export type { Choice, FieldKind, Fields, Malformed } from "@quorate/core/message-fields";
export { envelopeFields, isRaftMessage, messageFields } from "./message.ts";

// Storages
export { createLogStorage } from "./create-log-storage.ts";
export type { LogDisk } from "./create-log-storage.ts";
export { createSnapshotStore } from "./create-snapshot-store.ts";
export type { SnapshotDisk, SnapshotDraft } from "./create-snapshot-store.ts";
export { StoreLifecycle } from "./store-lifecycle.ts";
export {
  alreadyInitialised,
  asStorageFailure,
  creationFailed,
  dataLocked,
  formatUnsupported,
  logCorrupt,
  queueFull,
  snapshotCorrupt,
  storageFailed,
  storeClosed,
  writeRefused,
  writeTooLarge,
} from "./store-errors.ts";
export type { DamageFacts, FailureFacts } from "./store-errors.ts";
export * from "./log-checks.ts";
export { changeLog, emptyLog, readLog, storedStateOf } from "./log-content.ts";
export type { LogChange, LogContent } from "./log-content.ts";
export { logStorageFiles, refuseOtherLogStorage } from "./other-storage.ts";
export { crc32 } from "./crc32.ts";

// Transports
export { laneOf, lanes } from "./transport.ts";

// State machines
export { applyBatch } from "./apply-batch.ts";
export { snapshotBytes, snapshotPieces } from "./snapshot-content.ts";

// Options and arguments
export { check, checkArgument } from "./shape.ts";
export * as shape from "./shape.ts";
export { checkWholeNumber } from "./whole-number.ts";
export type { WholeNumberOption } from "./whole-number.ts";

// Pending requests and leases
export { RecentMap } from "./recent-map.ts";
export { LeaseClock } from "./lease-clock.ts";
