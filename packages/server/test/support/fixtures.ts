// What the tests of other packages take from this one. This entry point is not published.

export { earlyProblem } from "../../src/http/responses/early-problems.ts";
export { noLeader, notLeader, timedOut, transferAborted, transferRejected } from "./errors.ts";
export { fakeClusterId, type FakeOptions, FakeService, oneNode, replyOf } from "./fake-service.ts";
export { MemoryCluster } from "./memory-cluster.ts";
export { loadCertificate, scrape } from "./metrics.ts";
export { documentOf, type Exchange } from "./openapi.ts";
export { sampleService } from "./sample-service.ts";
export type { SampleState } from "./sample-state.ts";
export {
  brokerDown,
  dropped,
  epochMs,
  ids,
  unreachable,
  VirtualCluster,
} from "./virtual-cluster.ts";
export { watch } from "./watch.ts";
