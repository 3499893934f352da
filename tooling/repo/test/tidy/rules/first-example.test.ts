// A README without an example, or without the packages of its example, is reported.
import { expect, test } from "vitest";
import { firstExample } from "../../../src/tidy/documents.ts";
import { firstExamples } from "../../../src/tidy/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const readme = '```sh\nnpm install @quorate/a\n```\n```ts\nimport { a } from "@quorate/a";\n```\n';
const manifest = JSON.stringify({ name: "@quorate/a", exports: { ".": "./a.js" } });
const check = (text: string) =>
  findingsIn(firstExamples, { "packages/a/package.json": manifest, "packages/a/README.md": text });

test("a complete README is accepted", () => {
  expect(check(readme)).toEqual([]);
});

test.each([
  ["```ts", "```js"],
  ["install @quorate/a", "install @quorate/b"],
])("a README without %j is reported", (part, other) => {
  expect(check(readme.replace(part, other))).toHaveLength(1);
});

test("the example is the first block of TypeScript", () => {
  expect(firstExample(`${readme}\`\`\`ts\nsecond\n\`\`\`\n`)).toBe(
    'import { a } from "@quorate/a";\n',
  );
});
