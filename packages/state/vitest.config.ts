// Runs this package's tests with the settings that all packages share.
import { loadedByVite, packageTests } from "@quorate/repo/vitest-config";

export default packageTests(loadedByVite);
