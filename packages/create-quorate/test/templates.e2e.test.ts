// Every template passes its suite. The release check also installs, builds and publishes each.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

const node = (...args: string[]) =>
  spawnSync(process.execPath, ["--conditions=quorate-source", ...args], { encoding: "utf8" });

test.each([
  ["app", /^# pass 3$/, 0],
  ["sqlite", /^# pass 3$/, 0],
  ["archive", /^# pass 2\d$/, 2],
  ["codec", /^# pass \d\d+$/, 0],
  ["storage", /^# pass 11\d$/, 11],
  ["transport", /^# pass 4\d$/, 8],
])(
  "the template %s passes every test of its suite that applies to it",
  (template, passed, inapplicable) => {
    const suite = join(import.meta.dirname, "../templates", template, "test/conformance.ts");
    const { stdout } = node("--test-reporter=tap", suite);
    const lines = stdout.split("\n");
    expect(stdout).toContain(`# fail 0\n# cancelled 0\n# skipped 0\n# todo 0`);
    expect(lines).toContainEqual(expect.stringMatching(passed));
    expect(lines.filter((line) => line.includes("(reason: "))).toHaveLength(inapplicable);
  },
);
