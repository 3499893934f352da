// publint runs on each package, and even its suggestions count as errors.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { assertPublint } from "../../src/rehearsal/contents.ts";

const manifest = {
  name: "x",
  version: "1.0.0",
  type: "module",
  license: "MIT",
  files: ["dist"],
  sideEffects: false,
};

function unpack(fields: object): string {
  const folder = temporaryDirectory();
  mkdirSync(join(folder, "dist"));
  writeFileSync(join(folder, "dist/index.js"), "export const a = 1;\n");
  writeFileSync(join(folder, "dist/index.d.ts"), "export declare const a: number;\n");
  writeFileSync(join(folder, "package.json"), JSON.stringify({ ...manifest, ...fields }));
  return folder;
}

test("a correct package has no problems", async () => {
  const exports = { ".": { types: "./dist/index.d.ts", default: "./dist/index.js" } };
  await expect(
    assertPublint({ unpacked: unpack({ exports, engines: { node: ">=26" } }) }),
  ).resolves.toBeUndefined();
});

test.each([
  { exports: { ".": { types: "./dist/index.d.ts", default: "./dist/missing.js" } } },
  { exports: { ".": { default: "./dist/index.js", types: "./dist/index.d.ts" } } },
])("a package with %j has a problem", async (fields) => {
  await expect(assertPublint({ unpacked: unpack(fields) })).rejects.toThrow("pkg.exports");
});
