// Each missing part of a README's first screen is reported.
import { expect, test } from "vitest";
import { firstExample } from "../../src/documents.ts";
import { firstScreen } from "../../src/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const readme =
  '![a](a.svg)\n```sh\nnpm install @quorate/a\n```\n```ts\nimport { a } from "@quorate/a";\n```\n';
const manifest = JSON.stringify({ name: "@quorate/a", exports: { ".": "./a.js" } });
const check = (text: string) =>
  findingsIn(firstScreen, { "packages/a/package.json": manifest, "packages/a/README.md": text });

test("a complete first screen is accepted", () => {
  expect(check(readme)).toEqual([]);
});

test.each([
  ["![", "["],
  ["```ts", "```js"],
  ["install @quorate/a", "install @quorate/b"],
  ["```sh", "\n".repeat(20)],
])("a README without %j is reported", (part, other) => {
  expect(check(readme.replace(part, other))).toHaveLength(1);
});

test("the example is the first block of TypeScript", () => {
  expect(firstExample(`${readme}\`\`\`ts\nsecond\n\`\`\`\n`)).toBe(
    'import { a } from "@quorate/a";\n',
  );
});
