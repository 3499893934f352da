// Runs this package's tests with the shared Vitest configuration.
import { exactGarbageCollection, packageTests } from "@quorate/repo/vitest-config";

export default packageTests(exactGarbageCollection);
