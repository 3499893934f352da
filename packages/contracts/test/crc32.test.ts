// A browser and a node must compute the same checksums, or they reject each other's frames.

import { expect, test } from "vitest";
import { crc32, portableCrc32 } from "../src/adapter-kit/crc32.ts";

const digits = new TextEncoder().encode("123456789");

test.each([crc32, portableCrc32])("%o continues a checksum, even over an empty chunk", (sum) => {
  const first = sum(digits.subarray(0, 4), 0);
  const second = sum(new Uint8Array(new ArrayBuffer(0)), first);
  expect(sum(digits.subarray(4), second)).toBe(0xcbf43926);
});
