// Runs this package's tests with the settings shared by all packages.
import { onlyComputing, packageTests } from "@quorate/repo/vitest-config";

export default packageTests({
  ...onlyComputing,
  coverage: {
    provider: "v8",
    include: ["src/**"],
    reporter: ["text-summary"],
    thresholds: { branches: 95 },
  },
});
