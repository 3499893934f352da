// Runs this package's tests with the shared settings, and provides Chromium for the page tests.
import { loadedByVite, packageTests } from "../../tooling/checks/src/vitest-config.ts";

export default packageTests({
  ...loadedByVite,
  globalSetup: ["../../tooling/programs/src/provide-chromium.ts"],
});
