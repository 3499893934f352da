// The house rules, applied to this repository.
import { expect, test } from "vitest";
import { root } from "../../src/workspace.ts";
import { allowList } from "../../allow-list.ts";
import {
  allRules,
  checkAllowances,
  describeFinding,
  expectNone,
  judge,
} from "../../src/tidy/check.ts";
import { readRepository } from "../../src/tidy/repository.ts";

const repository = readRepository(root);
const rules = Object.entries(allRules).map(([name, rule]) => ({
  name,
  findings: [...rule(repository)],
}));

test.each(rules)("the repository keeps the rule $name", ({ name, findings }) => {
  expectNone(judge(name, findings, allowList).findings.map(describeFinding));
});

test.each(rules)("no exception to the rule $name has become unnecessary", ({ name, findings }) => {
  const { unused } = judge(name, findings, allowList);
  expectNone(
    unused.map(({ path }) => `tooling/repo/allow-list.ts: remove the entry for ${path} (${name})`),
  );
});

test("every exception has a reason and names a rule", () => {
  const names = rules.map(({ name }) => name);
  expectNone(checkAllowances(allowList, names));
});

test("the rules see the whole repository", () => {
  expect([...repository.files.keys()]).toEqual(
    expect.arrayContaining(["LICENSE", "packages/core/package.json"]),
  );
  expect(repository.packages.length).toBeGreaterThan(10);
});
