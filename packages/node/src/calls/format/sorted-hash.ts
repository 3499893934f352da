// Encodes a request's *sorted hash*, which ignores the order of properties. It's appended to the
// completion that's cached under an idempotency key, where `decodeCompletion` ignores it. See
// docs/reference/state-format.md.
//
//   completion · marker · hash as a 64-bit integer

import { bytesOf, Decoder, readCompletion } from "@quorate/state/internal";
import type { CachedResult } from "./cache-changes.ts";

const MARKER = 0xc1;
const SUFFIX_BYTES = 10;

export function appendSortedHash(completion: Uint8Array, hash: number): Uint8Array {
  const extended = bytesOf((writer) => {
    writer.raw(completion);
    writer.byte(MARKER);
    writer.value(BigInt(hash));
  });
  // Copy the bytes, or the cache would pin a shared buffer in memory.
  return extended.slice();
}

/** Estimates the size of a result's sorted hash, without the cost of decoding its completion. */
export function sortedHashBytesOf({ completion }: CachedResult): number {
  return completion?.at(-SUFFIX_BYTES) === MARKER ? SUFFIX_BYTES : 0;
}

export function readSortedHash(result: CachedResult): number | undefined {
  if (result.completion === undefined || sortedHashBytesOf(result) === 0) return undefined;
  // The marker alone isn't proof, because a command's return value could end with the same bytes.
  const reader = new Decoder(result.completion);
  readCompletion(reader);
  if (reader.isAtEnd) return undefined;
  reader.byte();
  return Number(reader.value());
}
