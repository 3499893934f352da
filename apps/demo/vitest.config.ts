// Runs this package's tests with the settings that all packages share.
import { packageTests } from "../../tooling/checks/src/vitest-config.ts";

/** These run only with CI=true. The day of an operator in the service's tests takes most of their steps. */
const repeated = ["members", "offline", "transport-switch"].map(
  (name) => `test/e2e/${name}.test.ts`,
);

// One file at a time: clusters of real processes have election timeouts, which a busy machine breaks.
export default packageTests({
  exclude: process.env["CI"] === "true" ? [] : repeated,
  fileParallelism: false,
  globalSetup: [
    "../../tooling/programs/src/provide-nats-server.ts",
    "../../tooling/programs/src/provide-chromium.ts",
  ],
});
