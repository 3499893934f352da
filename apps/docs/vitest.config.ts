// Runs this package's tests using the shared Vitest config.
import { loadedByVite, packageTests } from "@quorate/repo/vitest-config";
import { chromiumSetup } from "@quorate/testkit/setups";

// Vite takes several seconds to transform the site, so the fast tests do without it.
export default packageTests({
  slow: loadedByVite,
  lint: loadedByVite,
  e2e: { ...loadedByVite, globalSetup: [chromiumSetup, "test/site/provide-site.ts"] },
});
