// Runs this package's tests using the shared Vitest config.
import { loadedByVite, packageTests } from "@quorate/repo/vitest-config";
import { chromiumSetup } from "@quorate/testkit/setups";

export default packageTests({
  ...loadedByVite,
  e2e: { globalSetup: [chromiumSetup, "test/site/provide-site.ts"] },
});
