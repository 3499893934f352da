// The parts of the demo that the system tests use. This entry point is not published.

export { Cluster } from "../../src/cluster.ts";
export { Ledger } from "../../src/ledger.ts";
export { Observer } from "../../src/observer.ts";
export { proveReplicas } from "../../src/replicas.ts";
export { Workload } from "../../src/workload.ts";
export * from "./harness.ts";
