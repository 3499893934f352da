// Runs this package's tests using the shared Vitest config.
import { loadedByVite, packageTests } from "@quorate/repo/vitest-config";
import { chromiumSetup } from "@quorate/testkit/setups";

const inBrowser = { ...loadedByVite, globalSetup: [chromiumSetup, "test/site/provide-site.ts"] };

// Transforming the site with Vite takes several seconds, so only the slower tiers use it.
export default packageTests({
  slow: loadedByVite,
  lint: loadedByVite,
  e2e: inBrowser,
  deep: inBrowser,
});
