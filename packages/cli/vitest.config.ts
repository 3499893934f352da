// Runs this package's tests with the settings shared by all packages.
import { packageTests } from "@quorate/repo/vitest-config";

export default packageTests();
