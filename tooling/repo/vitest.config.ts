// Runs this package's tests with the workspace's shared Vitest settings.
import { packageTests } from "./src/vitest-config.ts";

export default packageTests();
