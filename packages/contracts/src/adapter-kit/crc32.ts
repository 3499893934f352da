// The CRC-32 checksum used for frames and snapshots (the same variant as zlib, PNG and Ethernet).
// We use Node.js's native implementation where possible because it's many times faster, and fall
// back to JavaScript in browsers.

import * as schema from "./schema.ts";

type Runtime = { getBuiltinModule?(name: "node:zlib"): { crc32?: typeof crc32 } };
// Look up `node:zlib` at run time, because a static import would break browser bundles.
const runtime = (globalThis as { process?: Runtime }).process;
const fastestCrc32 = runtime?.getBuiltinModule?.("node:zlib").crc32 ?? portableCrc32;

const polynomial = 0xedb88320;
const table: Uint32Array = Uint32Array.from({ length: 256 }, (_, byte) => {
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
  return fastestCrc32(bytes, previous >>> 0);
}

export function portableCrc32(bytes: Uint8Array, previous: number): number {
  let value = ~previous;
  for (const byte of bytes) value = (value >>> 8) ^ (table[(value ^ byte) & 0xff] ?? 0);
  return ~value >>> 0;
}
