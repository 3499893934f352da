// Stores the bulk of a large value as a linked list of chunks, each in an ordinary slot. Giving
// each large value its own buffer would be simpler, but it couldn't reuse pages freed by small
// records, and the memory would only be released when the garbage collector ran.

import { type Address, NONE, type Pages, startOf } from "./pages.ts";
import { Slots } from "./slots.ts";

/**
 * Offset of the pointer to the next chunk. Records keep the pointer to their first chunk at the
 * same offset, which lets a record act as the head of its own list.
 */
const NEXT_CHUNK = 0;
const PREVIOUS = 4;
const PAYLOAD = 8;
export const CHUNK_BYTES = 8192;
const PAYLOAD_BYTES = CHUNK_BYTES - PAYLOAD;

/** Returns the number of chunks needed for a value. Chunks are always full, so this rounds down. */
export function chunkCount(valueBytes: number): number {
  return Math.floor(valueBytes / PAYLOAD_BYTES);
}

/**
 * Returns the length of a value's tail, which is the remainder that doesn't fill a whole chunk and
 * is stored in the record itself.
 */
export function tailBytes(valueBytes: number): number {
  return valueBytes % PAYLOAD_BYTES;
}

export class Chunks {
  readonly #pages: Pages;
  readonly #slots: Slots;

  constructor(pages: Pages) {
    this.#pages = pages;
    this.#slots = new Slots(pages, (_from, to) => {
      this.#link(pages.get(to, PREVIOUS), to);
      this.adopt(to);
    });
  }

  /** Writes everything but the tail of `value` to new chunks and links them to `record`. */
  write(record: Address, value: Uint8Array): void {
    let previous = record;
    for (let offset = 0; offset + PAYLOAD_BYTES <= value.length; offset += PAYLOAD_BYTES) {
      const chunk = this.#slots.allocate(CHUNK_BYTES);
      this.#payload(chunk).set(value.subarray(offset, offset + PAYLOAD_BYTES));
      this.#link(previous, chunk);
      previous = chunk;
    }
    this.#link(previous, NONE);
  }

  /** Copies the record's chunks into `value`, leaving the caller to fill in the tail. */
  read(record: Address, value: Uint8Array): void {
    let chunk = record;
    for (let offset = 0; offset + PAYLOAD_BYTES <= value.length; offset += PAYLOAD_BYTES) {
      chunk = this.#next(chunk);
      value.set(this.#payload(chunk), offset);
    }
  }

  /** Frees a record's chunks. This may move other chunks, but never changes a record's address. */
  free(record: Address): void {
    for (let chunk = this.#next(record); chunk !== NONE; chunk = this.#next(record)) {
      this.#link(record, this.#next(chunk));
      this.#slots.free(chunk);
    }
  }

  /**
   * After a record or chunk has moved, updates the next chunk's back pointer to the new address.
   */
  adopt(moved: Address): void {
    this.#link(moved, this.#next(moved));
  }

  #next(address: Address): Address {
    return this.#pages.get(address, NEXT_CHUNK);
  }

  #link(previous: Address, next: Address): void {
    this.#pages.set(previous, NEXT_CHUNK, next);
    if (next !== NONE) this.#pages.set(next, PREVIOUS, previous);
  }

  #payload(chunk: Address): Uint8Array {
    const page = this.#pages.of(chunk);
    const start = startOf(page, chunk);
    return page.bytes.subarray(start + PAYLOAD, start + CHUNK_BYTES);
  }
}
