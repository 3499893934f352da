// The applications pass their tests. The release check also installs, builds and starts each.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

const node = (...args: string[]) => spawnSync(process.execPath, args, { encoding: "utf8" });

test.each(["app", "sqlite"])("the template %s passes its tests", (template) => {
  const suite = join(import.meta.dirname, "../templates", template, "test/conformance.ts");
  const { stdout } = node("--test-reporter=tap", suite);
  expect(stdout).toContain("# pass 3\n# fail 0\n# cancelled 0\n# skipped 0\n# todo 0");
});
