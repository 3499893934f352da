// A change selects every package and test that it can affect, and no others.
import { describe, expect, test } from "vitest";
import type { Package } from "../src/dependents.ts";
import { select } from "../src/selection.ts";
import { readPackages } from "../src/working-tree.ts";
import { type Manifest, root } from "../src/workspace.ts";

function packageAt(folder: string, fields: Partial<Manifest> = {}, sources = {}): Package {
  const manifest = { name: `@quorate/${folder.split("/")[1]}`, version: "0.0.0", ...fields };
  return { folder, manifest, sources: new Map(Object.entries<string>(sources)) };
}

const on = (name: string) => ({ [`@quorate/${name}`]: "workspace:^" });
const example = [
  packageAt("packages/base", {}, { "packages/base/src/a.ts": 'hint("Use `@quorate/top`.");' }),
  packageAt("packages/base-extra"),
  packageAt("packages/middle", { dependencies: on("base"), devDependencies: on("rig") }),
  packageAt("packages/top", { peerDependencies: on("middle") }),
  packageAt("packages/rig"),
  packageAt("packages/part"),
  packageAt(
    "packages/bundle",
    { devDependencies: on("part") },
    { "packages/bundle/src/a.ts": 'import "@quorate/part/sub";' },
  ),
  packageAt("packages/user", { dependencies: on("bundle") }),
  packageAt(
    "tooling/one",
    { devDependencies: on("part") },
    { "tooling/one/test/a.ts": 'import "@quorate/part/test/help.ts";' },
  ),
  packageAt("tooling/two", {}, { "tooling/two/src/a.ts": 'import "../../one/src/b.ts";' }),
  packageAt("tooling/tsconfig"),
];

/** Returns a folder for each package that runs all tests, and the paths of single test files. */
function selected(path: string, packages: readonly Package[] = example): readonly string[] {
  return select([{ path, isDeleted: false }], packages).flatMap(({ folder, tests }) =>
    tests === "all" ? [folder] : tests.map((file) => `${folder}/${file}`),
  );
}

test.each([
  ["its dependents, and theirs", "packages/base/src/a.ts", ["base", "middle", "top"]],
  ["dependents of a manifest", "packages/middle/package.json", ["middle", "top"]],
  ["no package with a similar name", "packages/base-extra/src/a.ts", ["base-extra"]],
  ["tests that use it, but not their dependents", "packages/rig/src/a.ts", ["middle", "rig"]],
  ["no package that only mentions it", "packages/top/src/a.ts", ["top"]],
  ["the users of a bundle", "packages/part/src/a.ts", ["part", "bundle", "user", "one"]],
  ["importers by a relative path", "tooling/one/src/b.ts", ["one", "two"]],
  ["no dependents for a helper of tests", "packages/base/test/help.ts", ["base"]],
  ["other tests that import a helper", "packages/part/test/help.ts", ["part", "one"]],
  ["no dependents for the settings of tests", "packages/base/vitest.config.ts", ["base"]],
  ["a test file alone", "packages/base/test/a.test.ts", ["base/test/a.test.ts"]],
  ["nothing for a document", "packages/base/README.md", []],
  ["the package for a document in a template", "packages/top/templates/a/README.md", ["top"]],
  ["the package for a test in a template", "packages/top/templates/a/test/a.test.ts", ["top"]],
])("a change selects %s", (_, path, names) => {
  expect(selected(path).map((each) => each.replace(/^\w+\//, ""))).toEqual(names);
});

test.each([
  "pnpm-lock.yaml",
  ".oxlintrc.json",
  "tooling/tsconfig/check.json",
  "packages/deleted/package.json",
  "unknown.txt",
])("a change of %s selects everything", (path) => {
  expect(selected(path)).toEqual(example.map(({ folder }) => folder));
});

test("a deleted test file is not run", () => {
  expect(select([{ path: "packages/base/test/a.test.ts", isDeleted: true }], example)).toEqual([]);
});

describe("in this repository", () => {
  const packages = readPackages(root);

  test("no change selects nothing", () => {
    expect(select([], packages)).toEqual([]);
  });

  test("a document selects tidy, and the tests that read it", () => {
    expect(selected("SECURITY.md", packages)).toEqual(["tooling/tidy"]);
    expect(selected("docs/operate/restore.md", packages)).toContain(
      "apps/counter/test/cli/restore-steps.test.ts",
    );
  });

  test("the simulator selects its users, but no clusters of real processes", () => {
    const folders = selected("packages/simulator/src/simulate.ts", packages);
    expect(folders).toEqual(expect.arrayContaining(["apps/docs", "packages/locks"]));
    expect(folders).not.toContain("apps/demo");
  });

  test("the shared settings of vitest select every package with tests", () => {
    const tested = packages.filter(({ manifest }) => manifest.scripts?.["test"] !== undefined);
    expect(selected("tooling/checks/src/vitest-config.ts", packages)).toEqual(
      tested.map(({ folder }) => folder),
    );
  });
});
