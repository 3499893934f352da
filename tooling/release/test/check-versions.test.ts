// The versions that `pnpm release` rejects.
import { expect, test } from "vitest";
import { checkVersions } from "../src/check-versions.ts";

const core = (version: string) => ({ name: "core", version });
const user = (version: string, range = "workspace:^") => ({
  name: "user",
  version,
  peerDependencies: { core: range },
});

test.each([
  { range: "^0.1.0", coreVersion: "0.1.1", version: "0.1.0" },
  { range: "0.1.0", coreVersion: "0.1.1", version: "0.1.1" },
  { range: "^0.1.0", coreVersion: "0.2.0", version: "0.2.0" },
])("core $coreVersion and $version of a user of $range pass", ({ range, coreVersion, version }) => {
  const published = [core("0.1.0"), user("0.1.0", range)];
  expect(() => checkVersions([core(coreVersion), user(version)], published)).not.toThrow();
});

test.each([
  { range: "0.1.0", coreVersion: "0.1.1", version: "0.1.0", needs: "a new" },
  { range: "0.1.0", coreVersion: "0.2.0", version: "0.1.1", needs: "a breaking" },
  { range: "^0.1.0", coreVersion: "0.2.0", version: "0.1.0", needs: "a breaking" },
  { range: "^0.1.0", coreVersion: "0.2.0", version: "0.1.1", needs: "a breaking" },
])("with core $coreVersion, $version of a user of $range is rejected", (given) => {
  const published = [core("0.1.0"), user("0.1.0", given.range)];
  expect(() => checkVersions([core(given.coreVersion), user(given.version)], published)).toThrow(
    `user needs ${given.needs} version`,
  );
});

test("a release that has published some or all of its packages can be repeated", () => {
  const published = [user("0.1.0", "0.1.0"), user("0.1.1", "0.1.1"), core("0.1.1")];
  expect(() => checkVersions([core("0.1.1"), user("0.1.1")], published)).not.toThrow();
});
