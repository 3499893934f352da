// A browser and a node must compute the same checksums, or they reject each other's frames.

import { crc32 as zlibCrc32 } from "node:zlib";
import { expect, test } from "vitest";
import { crc32, crc32Between } from "../src/adapter-kit/crc32.ts";

const digits = new TextEncoder().encode("123456789");

test("a checksum can be continued, even over an empty chunk", () => {
  const first = crc32(digits.subarray(0, 4), 0);
  const second = crc32(new Uint8Array(new ArrayBuffer(0)), first);
  expect(crc32(digits.subarray(4), second)).toBe(0xcbf43926);
});

test.each([1, 255, 256, 1000])("a range of %i bytes has the same checksum as in zlib", (length) => {
  const bytes = Uint8Array.from({ length: length + 9 }, (_, at) => at * 31);
  const expected = zlibCrc32(bytes.subarray(4, 4 + length), 0xfedcba98);
  expect(crc32Between(bytes, 4, 4 + length, 0xfedcba98)).toBe(expected);
});
