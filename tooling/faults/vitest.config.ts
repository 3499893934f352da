// Uses the shared test settings, but runs one file at a time: each file starts enough processes to
// occupy the machine.
import { packageTests } from "../checks/src/vitest-config.ts";

export default packageTests({ fileParallelism: false });
