// The conformance suites for the ports. Run them against your adapter with your own test framework.

export { clockConformance, type ClockConformance } from "./clock.ts";
export { codecConformance, type CodecConformance } from "./codec.ts";
export { fuzzCodec, type CodecFuzz, type CodecFuzzReport } from "./codec-fuzz.ts";
export type { DurableStateMachineConformance, MachineDisk } from "./durable-session.ts";
export { durableStateMachineConformance } from "./durable-state-machine.ts";
export { sampleEnvelopes } from "./envelopes.ts";
export type { TestFramework } from "./harness.ts";
export type { StorageCrash, StoreFiles, StoreHazards } from "./stores.ts";
export { plainCodec } from "./plain-codec.ts";
export { snapshotStoreConformance } from "./snapshot.ts";
export type { SnapshotStoreConformance, SnapshotToWrite } from "./snapshot-hazards.ts";
export { stateMachineConformance, type StateMachineConformance } from "./state-machine.ts";
export { storageConformance } from "./storage.ts";
export { callStorage, type StorageCall } from "./storage-calls.ts";
export type { StorageConformance } from "./storage-model.ts";
export { transportConformance } from "./transport.ts";
export type { TestServer, TransportConformance, TransportNetwork } from "./transport-session.ts";
