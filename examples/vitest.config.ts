// Runs this package's tests with the shared Vitest configuration.
import { packageTests } from "@quorate/repo/vitest-config";
import { chromiumSetup, natsServerSetup } from "@quorate/testkit/setups";

export default packageTests({ e2e: { globalSetup: [natsServerSetup, chromiumSetup] } });
