// No rule of oxlint is switched off without an entry in the allow-list.
import { expect, test } from "vitest";
import { repositoryOf } from "../../../src/tidy/repository.ts";
import { lintExceptions } from "../../../src/tidy/rules/code.ts";
import { findingsIn } from "../fixtures.ts";

test.each([
  ["// oxlint-disable-next-line no-restricted-globals -- a reason", "no-restricted-globals"],
  ["f(); // eslint-disable-line import/no-nodejs-modules", "import/no-nodejs-modules"],
  [
    "/* oxlint-disable unicorn/no-new-array,\n no-async-await */",
    "unicorn/no-new-array,\n no-async-await",
  ],
  ["/* oxlint-disable */", ""],
  ["//oxlint-disable-next-line -- all rules", ""],
])("rejects %j, and names all its rules", (text, subject) => {
  expect([...lintExceptions(repositoryOf({ "packages/core/src/a.ts": text }))]).toMatchObject([
    { subject },
  ]);
});

test.each(["packages/core/.oxlintrc.json", "packages/core/oxlint.config.ts", ".eslintignore"])(
  "rejects %s",
  (path) => {
    expect(findingsIn(lintExceptions, { [path]: "{}" })).toHaveLength(1);
  },
);

test("accepts the configuration of the root, and texts that are no directives", () => {
  const text = 'const a = "// oxlint-disable"; // needs no oxlint-disable';
  expect(
    findingsIn(lintExceptions, { ".oxlintrc.json": "{}", "packages/core/src/a.ts": text }),
  ).toEqual([]);
});
