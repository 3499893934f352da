// Runs this package's tests using the shared Vitest settings.
import { onlyComputing, packageTests } from "@quorate/repo/vitest-config";

export default packageTests(onlyComputing);
