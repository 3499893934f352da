// Runs this package's tests with the workspace's shared Vitest settings.
import { packageTests } from "@quorate/repo/vitest-config";

export default packageTests();
