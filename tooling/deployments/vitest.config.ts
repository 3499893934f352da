// Runs one test file at a time, because each test starts several processes.
import { packageTests } from "../checks/src/vitest-config.ts";

export default packageTests({ fileParallelism: false });
