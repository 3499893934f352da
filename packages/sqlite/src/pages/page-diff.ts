// Encodes the difference between two versions of a page as a list of changed byte ranges.
//
//   difference   ranges
//   range        offset (2 bytes) · length (2 bytes) · the new bytes

import { PAGE_BYTES } from "./page.ts";

const WORD_BYTES = 4;
const PAGE_WORDS = PAGE_BYTES / WORD_BYTES;
const RANGE_HEADER_BYTES = 4;
/**
 * Ranges separated by fewer unchanged words than this are merged, because starting a new range
 * costs a header.
 */
const GAP_WORDS = 2;

/**
 * A page-sized buffer with both a byte view and a 32-bit word view, which is used to compare pages.
 */
export class PageBuffer {
  readonly bytes: Uint8Array = new Uint8Array(PAGE_BYTES);
  readonly words: Int32Array = new Int32Array(this.bytes.buffer);
}

const difference = Buffer.alloc(PAGE_BYTES + RANGE_HEADER_BYTES);

/**
 * Returns the encoded ranges that differ between two pages. The result is only valid until the next
 * call, because the buffer is reused.
 */
export function differenceOf(pages: { before: PageBuffer; after: PageBuffer }): Uint8Array {
  const before = pages.before.words;
  const after = pages.after.words;
  let length = 0;
  for (let first = 0; first < PAGE_WORDS; first += 1) {
    if (before[first] === after[first]) continue;
    let last = first;
    for (let word = first + 1; word < PAGE_WORDS && word - last <= GAP_WORDS; word += 1) {
      if (before[word] !== after[word]) last = word;
    }
    const range = pages.after.bytes.subarray(first * WORD_BYTES, (last + 1) * WORD_BYTES);
    difference.writeUInt16LE(first * WORD_BYTES, length);
    difference.writeUInt16LE(range.length, length + 2);
    difference.set(range, length + RANGE_HEADER_BYTES);
    length += RANGE_HEADER_BYTES + range.length;
    first = last;
  }
  return difference.subarray(0, length);
}

/** Applies a diff produced by `differenceOf` to `page`, in place. */
export function applyDifference(page: Uint8Array, ranges: Uint8Array): void {
  const view = new DataView(ranges.buffer, ranges.byteOffset, ranges.byteLength);
  for (let at = 0; at < ranges.length;) {
    const start = at + RANGE_HEADER_BYTES;
    const end = start + view.getUint16(at + 2, true);
    page.set(ranges.subarray(start, end), view.getUint16(at, true));
    at = end;
  }
}
