// Runs this package's tests with the shared Vitest configuration.
import { packageTests } from "@quorate/repo/vitest-config";

export default packageTests();
