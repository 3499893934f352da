// Each name in an internal entry point is a promise between releases, so none may be unused unless
// it's deprecated and waiting for a breaking release. knip doesn't report entry points' exports.
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expectNone } from "@quorate/repo/check";
import { root } from "@quorate/repo/workspace";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { namesThatNeedUsers } from "../../src/interfaces/internal-names.ts";
import { entryPoints } from "./entry-points.ts";

const sources = globSync(join(root, "{apps,packages,tooling}/*/{src,test}/**/*.{ts,tsx}")).map(
  (path) => ({ path, text: readFileSync(path, "utf8") }),
);
const internal = entryPoints().filter(({ entry }) => entry.endsWith("/internal"));

test.each(internal)("another package uses each name that $entry lists", ({ entry, file }) => {
  const ownFolder = file.slice(0, file.lastIndexOf("/src/") + 1);
  const importers = sources.filter(
    ({ path, text }) => !path.startsWith(ownFolder) && text.includes(`${entry}"`),
  );
  const words = new Set(importers.flatMap(({ text }) => text.split(/\W+/)));
  expectNone(namesThatNeedUsers(file).filter((name) => !words.has(name)));
});

test("a name can be unused if its declaration or its export is deprecated", () => {
  const folder = temporaryDirectory();
  const files = {
    "names.ts": `
      /** @deprecated Use \`current\`. */
      export function oldFunction() {}
      /** Replaces the \`@deprecated\` function. */
      export function current() {}
      /**
       * Has a description too.
       *
       * @deprecated
       */
      export type OldType = 1;
      /** @deprecated */
      export const oldValue = 1;
      export type Options = {
        /** @deprecated */
        readonly field: 1;
      };
      export const a = 1, b = 2, c = 3;`,
    "relay.ts": 'export { oldValue } from "./names.ts";',
    "internal.ts": `
      export { oldFunction as renamed, current, type OldType, type Options } from "./names.ts";
      export { oldValue } from "./relay.ts";
      export { /** @deprecated */ a, b } from "./names.ts";
      /** @deprecated */
      export { c } from "./names.ts";
      export * as everything from "./names.ts";`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

  const names = namesThatNeedUsers(join(folder, "internal.ts"));

  expect(names).toEqual(["current", "Options", "b", "everything"]);
});
