// Runs this package's tests with the shared workspace settings.
import { packageTests } from "@quorate/repo/vitest-config";
import { natsServerSetup } from "@quorate/testkit/setups";

export default packageTests({
  globalSetup: [natsServerSetup],
  e2e: { setupFiles: ["test/clean-up-after-file.ts"] },
  deploy: { globalSetup: ["src/deploy-files/global-setup.ts"] },
});
