// Runs this package's tests with the shared workspace settings.
import { onlyComputing, packageTests } from "@quorate/repo/vitest-config";

export default packageTests(onlyComputing);
