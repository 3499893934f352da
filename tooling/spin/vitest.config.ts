// Runs this package's tests with the settings that all packages share.
import { computingTests } from "../checks/src/vitest-config.ts";

export default computingTests();
