// Runs this package's tests with the settings that all packages share.
import { packageTests, sharedProcessesExcept } from "../../tooling/checks/src/vitest-config.ts";

/** These files replace functions of Node, or send signals to their own process. */
const isolated = [
  "test/commands/jobs.test.ts",
  "test/lock/signals.test.ts",
  "test/lock/terminal-group.test.ts",
  "test/service/convert-storage.test.ts",
  "test/service/log-output.test.ts",
];

// One file at a time, because a busy machine would disturb the elections of the clusters.
export default packageTests(sharedProcessesExcept(isolated, { fileParallelism: false }));
