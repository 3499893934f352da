// Only large arrays with a buffer to themselves are freed, and only an unmodified adapter counts as
// keeping no bytes.

import { expect, test } from "vitest";
import { freeArray, keepingNoBytes, keepsNoBytes } from "../../src/adapter-kit/index.ts";

test("copying from a freed array throws instead of copying nothing", () => {
  const bytes = new Uint8Array(4096);
  freeArray(bytes);
  expect(bytes).toHaveLength(0);
  expect(() => new Uint8Array(4096).set(bytes)).toThrow(TypeError);
});

test.each([
  ["a small array", new Uint8Array(2048)],
  ["part of a buffer", new Uint8Array(8192).subarray(1)],
  ["a pooled Buffer", Buffer.allocUnsafe(3000)],
  ["shared memory", new Uint8Array(new SharedArrayBuffer(8192))],
])("%s isn't freed", (_, bytes) => {
  const { length } = bytes;
  freeArray(bytes);
  expect(bytes).toHaveLength(length);
});

test("a copy, heir or proxy doesn't inherit an adapter's declaration", () => {
  const adapter = keepingNoBytes({ write() {} });
  const others = [{ ...adapter }, Object.create(adapter), new Proxy(adapter, {}), undefined];
  expect(keepsNoBytes(adapter)).toBe(true);
  expect(others.map(keepsNoBytes)).toEqual([false, false, false, false]);
});

test.each(["encode", "decode", "start", "send", "write"])(
  "the declaration lapses when `%s` is replaced",
  (method) => {
    const adapter = keepingNoBytes({ [method]() {} });
    adapter[method] = () => {};
    expect(keepsNoBytes(adapter)).toBe(false);
  },
);
