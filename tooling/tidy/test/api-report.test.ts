// The public interface of each package equals its report. After an intended change of an interface,
// run `pnpm api-report` and commit the result.
import { join } from "node:path";
import { expect, test } from "vitest";
import { publishedPackages, root } from "../../checks/src/workspace.ts";
import { apiReport, normalize } from "../src/api-report.ts";

const libraries = publishedPackages().filter(({ manifest }) => "." in (manifest.exports ?? {}));

test.each(libraries)("$folder matches the report that `pnpm api-report` wrote", async (library) => {
  const path = join(root, library.folder, "api-report.md");
  await expect(await apiReport(library)).toMatchFileSnapshot(path);
});

test("comments and the order of declarations do not change a report", () => {
  const before = "/** Old. */\ntype A = 1;\ninterface B {\n  /** Old. */\n  b: A;\n}";
  const after = "interface B {\n  b: A;\n}\n// New.\ntype A = 1;";
  expect(normalize(before)).toBe(normalize(after));
});
