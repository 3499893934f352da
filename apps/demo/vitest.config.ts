// Runs this package's tests with the workspace's shared settings.
import { packageTests } from "@quorate/repo/vitest-config";
import { chromiumSetup, natsServerSetup } from "@quorate/testkit/setups";

export default packageTests({
  globalSetup: [natsServerSetup],
  e2e: { globalSetup: [natsServerSetup, chromiumSetup] },
});
