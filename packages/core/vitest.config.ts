// Runs this package's tests with the settings that all packages share, and serves the exhaustive
// search its own core.
import { computingTests, loadedByVite } from "../../tooling/checks/src/vitest-config.ts";
import { openedCore } from "./test/exhaustive/opened-core.ts";

export default {
  ...computingTests({
    ...loadedByVite,
    coverage: {
      provider: "v8",
      include: ["src/**"],
      reporter: ["text-summary"],
      thresholds: { branches: 95 },
    },
  }),
  plugins: [openedCore()],
};
