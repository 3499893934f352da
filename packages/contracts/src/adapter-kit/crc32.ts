// The CRC-32 checksum used for frames and snapshots (the same variant as zlib, PNG and Ethernet).
// We use Node.js's native implementation for all but the smallest inputs because it's many times
// faster, and fall back to JavaScript in browsers.

import * as schema from "./schema.ts";

type Runtime = { getBuiltinModule?(name: "node:zlib"): { crc32?: typeof crc32 } };
// Look up `node:zlib` at run time, because a static import would break browser bundles.
const runtime = (globalThis as { process?: Runtime }).process;
const nativeCrc32 = runtime?.getBuiltinModule?.("node:zlib").crc32;
/** For less than this, calling into Node.js takes longer than computing the checksum here. */
const MIN_NATIVE_BYTES = 256;

const polynomial = 0xedb88320;
const table: Int32Array = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) {
    value = (value & 1) === 1 ? (value >>> 1) ^ polynomial : value >>> 1;
  }
  return value;
});

/**
 * Returns the CRC-32 of `bytes` as an unsigned integer.
 *
 * @param previous The checksum of the preceding data, for computing a checksum incrementally.
 *   `crc32(b, crc32(a))` is the checksum of `a` followed by `b`.
 */
export function crc32(bytes: Uint8Array, previous = 0): number {
  schema.checkArgument(schema.bytes, "bytes", bytes);
  return crc32Between(bytes, 0, bytes.length, previous);
}

/**
 * Like `crc32`, but for the bytes from `start` up to, but not including, `end`.
 *
 * @internal
 */
export function crc32Between(bytes: Uint8Array, start: number, end: number, previous = 0): number {
  schema.checkArgument(schema.bytes, "bytes", bytes);
  if (nativeCrc32 !== undefined && end - start >= MIN_NATIVE_BYTES) {
    const isWhole = end - start === bytes.length;
    return nativeCrc32(isWhole ? bytes : bytes.subarray(start, end), previous >>> 0);
  }
  let value = ~previous;
  for (let at = start; at < end; at += 1) {
    value = (value >>> 8) ^ (table[(value ^ (bytes[at] ?? 0)) & 0xff] ?? 0);
  }
  return ~value >>> 0;
}
