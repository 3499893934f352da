// How responses represent data that JSON has no type for.

import { expect, test } from "vitest";
import { plainJson } from "../../src/json/json-value.ts";

test("bigints become digits, bytes base64, and numbers beyond JSON null", () => {
  const data = {
    big: 2n ** 60n,
    bytes: new Uint8Array([1, 2, 3]),
    list: [Number.NaN, "a", true, null],
    none: undefined,
  };
  expect(plainJson(data)).toEqual({
    big: "1152921504606846976",
    bytes: "AQID",
    list: [null, "a", true, null],
  });
  expect(plainJson(undefined)).toBeUndefined();
});
