// Two kinds of test: `units` need no build, and `site` opens the built site in Chromium.
import { loadedByVite, packageTests } from "../../tooling/checks/src/vitest-config.ts";

const units = packageTests({
  ...loadedByVite,
  name: "units",
  exclude: ["test/site/**"],
  isolate: false,
});
const site = packageTests({
  ...loadedByVite,
  name: "site",
  include: ["test/site/**/*.test.ts"],
  globalSetup: ["../../tooling/programs/src/provide-chromium.ts", "test/site/provide-site.ts"],
});

export default packageTests({
  projects: [units, site].map((project) => ({ ...project, extends: false })),
});
