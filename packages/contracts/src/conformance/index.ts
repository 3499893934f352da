// The conformance suites for the ports. Run them against your adapter with your own test framework.

export { clockConformance, type ClockConformance } from "./clock/suite.ts";
export { codecConformance, type CodecConformance } from "./codec/suite.ts";
export { fuzzCodec, type CodecFuzz, type CodecFuzzReport } from "./codec/fuzz.ts";
export type {
  DurableStateMachineConformance,
  MachineDisk,
} from "./durable-state-machine/session.ts";
export { durableStateMachineConformance } from "./durable-state-machine/suite.ts";
export { sampleEnvelopes } from "./codec/sample-envelopes.ts";
export type { TestFramework } from "./harness.ts";
export type { StorageCrash, StoreFiles, StoreHazards } from "./stores.ts";
export { plainCodec } from "./codec/plain-codec.ts";
export { snapshotStoreConformance } from "./snapshot-store/suite.ts";
export type { SnapshotStoreConformance, SnapshotToWrite } from "./snapshot-store/hazards.ts";
export { stateMachineConformance, type StateMachineConformance } from "./state-machine/suite.ts";
export { storageConformance } from "./log-storage/suite.ts";
export { callStorage, type StorageCall } from "./log-storage/calls.ts";
export type { StorageConformance } from "./log-storage/model.ts";
export { transportConformance } from "./transport/suite.ts";
export type { TestServer, TransportConformance, TransportNetwork } from "./transport/session.ts";
