// `pnpm test:changed` would miss a test that reads a document without being listed as its reader.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readers } from "../../checks/src/readers.ts";
import { readPackages } from "../../checks/src/working-tree.ts";
import { root } from "../../checks/src/workspace.ts";

/** A relative path to a document, or to a folder of documents. */
const documentPath = /["`](\.\.\/)+([^"`\s]*\.md["`]|(docs|deploy)\b)/;

test("tooling/checks/src/readers.ts lists each test that reads a document", () => {
  const sources = readPackages(root).flatMap((each) => Array.from(each.sources));
  const reading = sources
    .filter(([path]) => path.endsWith(".test.ts"))
    .filter(([, text]) => /\b(readFile|cpSync)/.test(text) && documentPath.test(text))
    .map(([path]) => path);
  expect(reading.length).toBeGreaterThan(0);
  expect(reading.filter((path) => !(path in readers))).toEqual([]);
});

test("tooling/checks/src/readers.ts lists only files that exist", () => {
  const paths = Object.entries(readers).flat(2);
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
