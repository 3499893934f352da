// Runs this package's tests with the settings that all packages share, and finds a browser for those that need one.
import { loadedByVite, packageTests } from "../../tooling/checks/src/vitest-config.ts";

export default packageTests({
  ...loadedByVite,
  globalSetup: ["../../tooling/programs/src/provide-chromium.ts"],
});
