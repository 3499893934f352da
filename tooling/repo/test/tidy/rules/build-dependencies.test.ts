// `pack-all` doesn't install dev dependencies, so the build can't rely on them.
import { expect, test } from "vitest";
import { buildDependencies } from "../../../src/tidy/rules/packages.ts";
import { findingsIn, manifest } from "../fixtures.ts";

function check(path: string, text: string) {
  return findingsIn(buildDependencies, {
    "packages/locks/package.json": manifest("locks", {
      devDependencies: ["cron", "croner", "@types/forge"],
    }),
    "tooling/release/package.json": manifest("release", { dependencies: ["cron"] }),
    [path]: text,
  });
}

test.each([
  ["packages/locks/src/a.ts", 'import type { CronJob } from "cron";'],
  ["packages/locks/test/a.test.ts", 'import { Cron } from "croner";'],
])("%s may say %s", (path, text) => {
  expect(check(path, text)).toEqual([]);
});

test.each([
  ['import type { Cron } from "croner";', "the build needs croner"],
  ['import forge from "forge";', "the build needs @types/forge"],
])("shipped code can't say %s", (text, message) => {
  expect(check("packages/locks/src/a.ts", text)).toEqual([expect.stringContaining(message)]);
});
