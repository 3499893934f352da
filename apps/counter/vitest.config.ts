// Runs this package's tests with the settings that all packages share.
import { packageTests } from "../../tooling/checks/src/vitest-config.ts";

// One file at a time, because a busy machine would disturb the elections of the clusters.
export default packageTests({
  fileParallelism: false,
  globalSetup: ["../../tooling/programs/src/provide-nats-server.ts"],
});
