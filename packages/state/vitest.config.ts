// Runs this package's tests with the shared Vitest settings.
import { loadedByVite, packageTests } from "@quorate/repo/vitest-config";

export default packageTests({ slow: loadedByVite });
