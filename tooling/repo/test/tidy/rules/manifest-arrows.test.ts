// A manifest may not depend on a package above or beside it.
import { expect, test } from "vitest";
import { manifestArrows } from "../../../src/tidy/rules/packages.ts";
import { findingsIn, manifest, type ManifestFields } from "../fixtures.ts";

function check(folder: string, fields: ManifestFields) {
  const name = folder.split("/")[1] ?? "";
  return findingsIn(manifestArrows, {
    "packages/core/package.json": manifest("core"),
    [`${folder}/package.json`]: manifest(name, fields),
  });
}

test.each([
  ["packages/core", { devDependencies: ["vitest", "fast-check", "@types/node"] }],
  ["packages/contracts", { dependencies: ["@quorate/core"] }],
  [
    "packages/node",
    { dependencies: ["@quorate/core", "@quorate/contracts"], devDependencies: ["@quorate/memory"] },
  ],
  ["packages/codec-msgpack", { dependencies: ["@quorate/contracts", "msgpackr"] }],
  ["apps/counter", { dependencies: ["@quorate/core", "hono", "pino"] }],
])("%s may depend on %j", (folder, fields) => {
  expect(check(folder, fields)).toEqual([]);
});

test.each([
  ["packages/core", { dependencies: ["@quorate/contracts"] }],
  ["packages/core", { devDependencies: ["@quorate/memory"] }],
  ["packages/contracts", { dependencies: ["@quorate/node"] }],
  ["packages/node", { dependencies: ["@quorate/storage-file"] }],
  ["packages/node", { devDependencies: ["@quorate/storage-file"] }],
  ["packages/storage-file", { dependencies: ["@quorate/memory"] }],
  ["packages/storage-file", { devDependencies: ["@quorate/node"] }],
  ["packages/transport-nats", { dependencies: ["@quorate/codec-msgpack"] }],
])("%s may not depend on %j", (folder, fields) => {
  expect(check(folder, fields)).toHaveLength(1);
});

test("a package that the design does not know is asked for its arrows", () => {
  expect(check("packages/surprise", {})).toEqual([
    expect.stringMatching(/^packages\/surprise\/package\.json:1 .*tidy\/arrows\.ts$/),
  ]);
});

test("a finding points at the dependency's line", () => {
  expect(check("packages/core", { dependencies: ["@quorate/node"] })[0]).toMatch(
    /^packages\/core\/package\.json:4 /,
  );
});
