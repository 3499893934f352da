// Runs this package's tests with the shared settings, and finds a browser for those that need one.
import { packageTests, sharedProcessesExcept } from "../../tooling/checks/src/vitest-config.ts";

/** These files need a process that has not loaded the package yet, or measure its memory. */
const isolated = ["test/replaced-globals.test.ts", "test/sockets.test.ts"];

export default packageTests({
  ...sharedProcessesExcept(isolated),
  globalSetup: ["../../tooling/programs/src/provide-chromium.ts"],
});
