// Runs this package's tests with the settings that all packages share.
import { packageTests } from "@quorate/repo/vitest-config";

export default packageTests();
