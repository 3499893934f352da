// Runs this package's tests with the settings that all packages share.
import { packageTests } from "../../tooling/checks/src/vitest-config.ts";

/** These tests run only with CI=true, because the service's own tests cover most of their steps. */
const repeated = ["members", "offline", "transport-switch"].map(
  (name) => `test/e2e/${name}.test.ts`,
);

// The files run one at a time. On a busy machine, real processes would miss their election
// timeouts.
export default packageTests({
  exclude: process.env["CI"] === "true" ? [] : repeated,
  fileParallelism: false,
  globalSetup: [
    "../../tooling/programs/src/provide-nats-server.ts",
    "../../tooling/programs/src/provide-chromium.ts",
  ],
});
