// Runs this package's tests with the settings that all packages share.
import { computingTests } from "../../tooling/checks/src/vitest-config.ts";

export default computingTests({
  coverage: {
    provider: "v8",
    include: ["src/**"],
    reporter: ["text-summary"],
    thresholds: { branches: 95 },
  },
});
