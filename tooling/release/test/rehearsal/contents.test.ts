// The checks find files and manifest fields that must not be published.
import { expect, test } from "vitest";
import { fileProblems, manifestProblems } from "../../src/rehearsal/contents.ts";

const files = [
  "CHANGELOG.md",
  "LICENSE",
  "README.md",
  "dist/index.d.ts",
  "dist/index.js",
  "package.json",
  "src/index.ts",
];

test("a package with sources, built files and documents is complete", () => {
  expect(fileProblems([...files, "MEMBERSHIP.md"], true)).toEqual([]);
});

test.each([
  "test/a.test.ts",
  "src/a.test.ts",
  "dist/.tsbuildinfo",
  "tsconfig.json",
  "notes.md",
  ".env",
  "src/.hidden",
])("%s must not be packed", (file) => {
  expect(fileProblems([...files, file], true)).toEqual([`${file} must not be packed`]);
});

test.each(files.filter((file) => !file.startsWith("src/")))(
  "a package without %s is incomplete",
  (file) => {
    const others = files.filter((each) => each !== file);
    expect(fileProblems(others, true)).toEqual([`${file} is missing`]);
  },
);

test("a package that has only commands needs no entry to import", () => {
  expect(
    fileProblems(["CHANGELOG.md", "LICENSE", "README.md", "dist/main.js", "package.json"], false),
  ).toEqual([]);
});

test("a plain manifest is accepted", () => {
  const manifest = {
    name: "@quorate/core",
    version: "1.0.0",
    scripts: { build: "tsc -b", nightly: "node --conditions=quorate-source src/cli.ts" },
  };
  expect(manifestProblems(manifest)).toEqual([]);
});

test.each([
  { scripts: { postinstall: "node x.js" } },
  { dependencies: { "@quorate/core": "workspace:^" } },
  { publishConfig: { provenance: true } },
  { dependencies: { pino: "catalog:" } },
  { exports: { ".": { "quorate-source": "./src/index.ts" } } },
])("a manifest with %j is rejected", (fields) => {
  expect(manifestProblems({ name: "@quorate/core", version: "1.0.0", ...fields })).toHaveLength(1);
});
