// Runs the examples' test with the settings that all packages share.
import { packageTests } from "../tooling/checks/src/vitest-config.ts";

export default packageTests({
  globalSetup: [
    "../tooling/programs/src/provide-nats-server.ts",
    "../tooling/programs/src/provide-chromium.ts",
  ],
});
