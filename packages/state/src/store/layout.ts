// The bytes of a record in its slot: a header, the key, and the tail of the value (`chunks.ts`).
// The header contains the record's nodes in both indexes, so the indexes take no other memory.

import { CHUNK_BYTES, chunkCount, tailBytes } from "./chunks.ts";
import { keyBytesOf } from "./keys.ts";
import { slotBytesFor } from "./slots.ts";

/**
 * The offsets in a slot. The first 4 bytes link to the first chunk. A field has 4 bytes unless
 * noted.
 */
export const field = {
  tableId: 4,
  valueBytes: 8,
  /** 8 bytes. */
  checksum: 12,
  /** 2 bytes. */
  keyBytes: 20,
  /** 1 byte: the offset of the key. It also shows whether the record has a deadline. */
  headerBytes: 22,
  /** 17 bytes: see `tree.ts`. */
  keyNode: 23,
  /** 8 bytes. Only a record with a deadline has this field and the next. */
  deadlineMs: 40,
  /** 17 bytes. */
  deadlineNode: 48,
} as const;

export const SHORT_HEADER_BYTES = 40;
const LONG_HEADER_BYTES = 65;

export function headerBytesOf(hasDeadline: boolean): number {
  return hasDeadline ? LONG_HEADER_BYTES : SHORT_HEADER_BYTES;
}

export function recordSlotBytes(key: string, valueBytes: number, hasDeadline: boolean): number {
  return slotBytesFor(headerBytesOf(hasDeadline) + keyBytesOf(key) + tailBytes(valueBytes));
}

/**
 * Returns the memory that a record takes, including its indexes. All nodes get the same result.
 */
export function recordSize(key: string, valueBytes: number, hasDeadline: boolean): number {
  return recordSlotBytes(key, valueBytes, hasDeadline) + chunkCount(valueBytes) * CHUNK_BYTES;
}
