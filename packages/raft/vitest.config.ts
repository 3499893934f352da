// Runs this package's tests with the shared test configuration.
import { exactGarbageCollection, packageTests } from "@quorate/repo/vitest-config";

export default packageTests(exactGarbageCollection);
