// Runs this package's tests with the shared settings, and provides Chromium for the page tests.
import { packageTests } from "../../tooling/checks/src/vitest-config.ts";

export default packageTests({
  globalSetup: ["../../tooling/programs/src/provide-chromium.ts"],
});
