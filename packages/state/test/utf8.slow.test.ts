// All members write and reject the same bytes, whether or not their runtime has `Buffer`.
import { expect, test, vi } from "vitest";

const strings = ["a", "é", "\ufeff", "\ufffd", "\u{1f600}"].flatMap((unit) =>
  [1, 40, 9000].map((count) => `.${unit.repeat(count)}`),
);

async function observe() {
  vi.resetModules();
  const { decodeCall, encodeCall } = await import("../src/protocol/request.ts");
  const bytes = encodeCall({ path: "a.b", input: strings });
  expect(decodeCall(bytes).input).toEqual(strings);
  expect(() => decodeCall(bytes.slice().fill(0xff, -1))).toThrow("not valid UTF-8");
  return Buffer.from(bytes).toString("hex");
}

test("strings have the same bytes without the functions of Buffer", async () => {
  const usual = await observe();
  const prototype = Buffer.prototype as { utf8Write: (...args: unknown[]) => number };
  const { utf8Write } = prototype;
  using spy = vi.spyOn(prototype, "utf8Write").mockImplementation(function (
    this: unknown,
    ...args
  ) {
    if (!Buffer.isBuffer(this)) throw new TypeError("not a Buffer");
    return utf8Write.apply(this, args);
  });
  expect(await observe()).toEqual(usual);
  expect(spy.mock.results.filter(({ type }) => type === "throw")).toHaveLength(1);
});
