// Conformance suites for Quorate's interfaces. Run them against your adapter using your own test
// framework.

export type { ArchiveConformance } from "./archive/session.ts";
export { archiveConformance } from "./archive/suite.ts";
export type { KillSetup } from "./child/protocol.ts";
export { clockConformance, type ClockConformance } from "./clock/suite.ts";
export { fuzzCodec, type CodecFuzz, type CodecFuzzReport } from "./codec/fuzz.ts";
export { plainCodec } from "./codec/plain-codec.ts";
export { sampleEnvelopes } from "./codec/sample-envelopes.ts";
export { codecConformance, type CodecConformance } from "./codec/suite.ts";
export type { DurableStateMachineConformance } from "./durable-state-machine/session.ts";
export { durableStateMachineConformance } from "./durable-state-machine/suite.ts";
export type { TestFramework } from "./harness.ts";
export { callStorage, type StorageCall } from "./log-storage/calls.ts";
export type { LogStorageConformance } from "./log-storage/model.ts";
export { logStorageConformance } from "./log-storage/suite.ts";
export type { SnapshotStoreConformance, SnapshotToWrite } from "./snapshot-store/session.ts";
export { snapshotStoreConformance } from "./snapshot-store/suite.ts";
export { stateMachineConformance, type StateMachineConformance } from "./state-machine/suite.ts";
export type { StorageCrash, StoreFiles, StoreSetup } from "./stores.ts";
export type { TransportConformance, TransportNetwork, TransportPlace } from "./transport/setup.ts";
export { transportConformance } from "./transport/suite.ts";
