// How deep a JSON text is, and which values cannot be stored.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isDeeperThan, whyUnstorable } from "../../src/json/json-value.ts";

test("the depth of a text is that of its value: brackets in strings do not count", async () => {
  const values = fc
    .jsonValue({ maxDepth: 5 })
    .map((value) => [value, '[{"\\', { '"[': "[[" }, '\\"]']);
  await fc.assert(
    fc.property(values, (value) => {
      const text = JSON.stringify(value);
      expect(isDeeperThan(depthOf(value), text)).toBe(false);
      expect(isDeeperThan(depthOf(value) - 1, text)).toBe(true);
    }),
  );
});

test.each(["[1e999]", String.raw`{"a":"\ud800"}`, String.raw`{"\ud800":1}`])(
  "%s cannot be stored",
  (text) => {
    expect(whyUnstorable(JSON.parse(text))).toMatch(/too large|surrogate/);
  },
);

function depthOf(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
  return 1 + Math.max(0, ...Object.values(value).map(depthOf));
}
