// The checksum of snapshots: CRC-32 as in zlib, PNG and Ethernet. It is implemented here because
// this package also runs in browsers. In Node, `crc32` of `node:zlib` is faster and returns the
// same values.

import * as schema from "../internal/schema.ts";

const polynomial = 0xedb88320;
const table: Uint32Array = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) {
    value = (value & 1) === 1 ? (value >>> 1) ^ polynomial : value >>> 1;
  }
  return value;
});

/**
 * Returns the CRC-32 of the bytes, as an unsigned number.
 *
 * @param previous The checksum of the preceding bytes. `crc32(b, crc32(a))` is the checksum of `a`
 *   followed by `b`.
 */
export function crc32(bytes: Uint8Array, previous = 0): number {
  schema.checkArgument(schema.bytes, "bytes", bytes);
  let value = ~previous;
  for (const byte of bytes) value = (value >>> 8) ^ (table[(value ^ byte) & 0xff] ?? 0);
  return ~value >>> 0;
}
