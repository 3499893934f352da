// The interface of each package equals its report. After an intended change of an interface,
// run `pnpm api-report` and commit the result.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { publishedPackages, root } from "@quorate/repo/workspace";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { apiReport, bundleDeclarations, normalize } from "../../src/interfaces/api-report.ts";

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

test("a report has each declaration once, and only shared internal members", async () => {
  const folder = temporaryDirectory();
  const config = { compilerOptions: { declaration: true, isolatedDeclarations: true } };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));
  const source = `
    type Wiring = { readonly wires: number };
    export type Options = {
      readonly id: string;
      readonly nested: object & {
        /** @internal */
        readonly wiring: Wiring;
      };
    };
    export class Machine {
      /** @internal */
      constructor(wiring: Wiring) {}
      close(): void {}
      /** @internal */
      fail(): void {}
      /**
       * Has a description too.
       *
       * @internal
       */
      attach(wiring: Wiring): void {}
    }`;
  writeFileSync(join(folder, "index.ts"), source);
  writeFileSync(join(folder, "other.ts"), 'export { Machine } from "./index.js";');

  const entryFiles = { index: "./index.ts", other: "./other.ts" };
  const files = await bundleDeclarations(folder, entryFiles, new Set(["fail"]));
  const report = [...files.values()].map(normalize).join("\n");

  expect(report.match(/class Machine/g)).toHaveLength(1);
  expect(report).toContain("readonly id: string;");
  expect(report).toContain("close(): void;");
  expect(report).toMatch(/@internal \*\/\s+fail\(\): void;/);
  expect(report).not.toMatch(/wiring/i);
});
