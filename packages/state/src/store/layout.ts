// Defines how a record is laid out in its slot: a header, then the key, then the tail of the value
// (see `chunks.ts`). The tree nodes for both indexes are embedded in the header, so the indexes
// don't need any memory of their own.

import { CHUNK_BYTES, chunkCount, tailBytes } from "./chunks.ts";
import { keyBytesOf } from "./keys.ts";
import { slotBytesFor } from "./slots.ts";

/**
 * Field offsets within a slot. The first 4 bytes point to the value's first chunk. Fields are 4
 * bytes wide unless noted otherwise.
 */
export const field = {
  tableId: 4,
  valueBytes: 8,
  /** 8 bytes. */
  checksum: 12,
  /** 2 bytes. */
  keyBytes: 20,
  /**
   * 1 byte. The header size gives the key's offset, and also tells us whether the record has a
   * deadline.
   */
  headerBytes: 22,
  /** 17 bytes. See `tree.ts` for the layout. */
  keyNode: 23,
  /** 8 bytes. This field and `deadlineNode` are only present if the record has a deadline. */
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
 * Returns the number of bytes of memory a record uses, including its index entries. The result is
 * the same on every node.
 */
export function recordSize(key: string, valueBytes: number, hasDeadline: boolean): number {
  return recordSlotBytes(key, valueBytes, hasDeadline) + chunkCount(valueBytes) * CHUNK_BYTES;
}
