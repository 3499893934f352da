// Helpers for everything that implements or drives a port: adapters, nodes and simulators.

// Codecs
export { createCodec, decodeFailed, type CodecOptions, type Format } from "./create-codec.ts";
export { entryKinds, visitFields, voteRefusals } from "@quorate/core/message-fields";
export type { Choice, FieldKind, Fields, Malformed } from "@quorate/core/message-fields";
export { envelopeFields, headerFields, isRaftMessage, messageFields } from "./message.ts";

// Storages
export { createLogStorage, type LogDisk } from "./create-log-storage.ts";
export {
  createSnapshotStore,
  type SnapshotDisk,
  type SnapshotDraft,
} from "./create-snapshot-store.ts";
export { StoreLifecycle } from "./store-lifecycle.ts";
export {
  alreadyInitialised,
  asStorageFailure,
  creationFailed,
  type DamageFacts,
  dataLocked,
  type FailureFacts,
  formatUnsupported,
  logCorrupt,
  queueFull,
  snapshotCorrupt,
  storageFailed,
  storeClosed,
  writeRefused,
  writeTooLarge,
} from "./store-errors.ts";
export * from "./log-content.ts";
export { logStorageFiles, refuseOtherLogStorage } from "./other-storage.ts";
export { crc32 } from "./crc32.ts";

// Transports
export { laneOf, lanes } from "./transport.ts";
export { notStartable, printable, Reports } from "./transport-reports.ts";

// State machines
export { applyBatch, startBatch } from "./apply-batch.ts";
export { joined, snapshotBytes, snapshotPieces } from "./snapshot-content.ts";

// Options, arguments and errors
export { messageOf } from "./errors.ts";
export { check, checkArgument } from "./shape.ts";
export * as shape from "./shape.ts";
export { wholeNumbersOf } from "./whole-number.ts";

// Pending requests, their bytes, and leases
export { BytePool } from "./byte-pool.ts";
export { RecentMap } from "./recent-map.ts";
export { LeaseClock } from "./lease-clock.ts";
