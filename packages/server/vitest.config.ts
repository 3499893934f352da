// Runs this package's tests with the shared settings, and finds a browser for those that need one.
import { packageTests } from "../../tooling/checks/src/vitest-config.ts";

export default packageTests({
  globalSetup: ["../../tooling/programs/src/provide-chromium.ts"],
});
