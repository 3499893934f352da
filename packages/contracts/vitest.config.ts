// Runs this package's tests with the shared Vitest configuration.
import { onlyComputing, packageTests } from "@quorate/repo/vitest-config";

export default packageTests(onlyComputing);
