// A changed English text or different code is reported at the translation. New figures are not.
import { expect, test } from "vitest";
import { stamped } from "../../../src/tidy/documents.ts";
import { translations } from "../../../src/tidy/rules/texts.ts";
import { findingsIn } from "../fixtures.ts";

const page = (text: string, figure: number) =>
  `${text}\n<!-- bench:start -->\n${figure} ms\n<!-- bench:end -->\n`;
const translation = stamped({ translation: page("你好", 0), source: page("Hello", 1) });
const check = (source: string) =>
  findingsIn(translations, { "a.md": source, "a.zh-CN.md": translation });

test("a changed source is reported", () => {
  expect(check(page("Goodbye", 1))).toHaveLength(1);
});

test("new figures are accepted", () => {
  expect(check(page("Hello", 2))).toEqual([]);
});

const block = (code: string) => `\`\`\`sh\n${code}\n\`\`\`\n`;

test.each([
  ["a translated comment", 0, block("curl http://a  # 你好")],
  ["other code", 1, block("curl http://b # hello")],
  ["a missing block", 1, ""],
  ["a further block", 1, block("curl http://a") + block("ls")],
])("a translation with %s has %i findings", (_, count, text) => {
  const source = block("curl http://a # hello");
  const files = { "a.md": source, "a.zh-CN.md": stamped({ translation: text, source }) };
  expect(findingsIn(translations, files)).toHaveLength(count);
});

test("stamping copies the figures, and can be repeated", () => {
  expect(translation).toContain(page("你好", 1));
  expect(stamped({ translation, source: page("Hello", 1) })).toBe(translation);
});
