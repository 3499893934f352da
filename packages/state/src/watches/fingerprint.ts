// A watch compares answers by a hash, because keeping the latest answer of each watch could take
// more memory than the state.

/** Returns the length and a hash of 64 bits. The hash is not cryptographic. */
export function fingerprintOf(bytes: Uint8Array): string {
  let low = 0x811c9dc5;
  let high = 0x9e3779b9;
  for (let at = 0; at < bytes.length; at += 1) {
    low = Math.imul(low ^ (bytes[at] ?? 0), 0x85ebca6b);
    low ^= low >>> 15;
    high = Math.imul(high + low, 0xc2b2ae35);
    high ^= high >>> 13;
  }
  return `${bytes.length} ${low} ${high}`;
}
