// Runs this package's tests with the shared workspace settings.
import { packageTests } from "@quorate/repo/vitest-config";
import { chromiumSetup } from "@quorate/testkit/setups";

export default packageTests({ e2e: { globalSetup: [chromiumSetup] } });
