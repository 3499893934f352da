// Stores most of a large value in a linked list of chunks, which lie in ordinary slots. A separate
// buffer for each large value could not reuse the pages that small records have freed, and only the
// garbage collector could release it.

import { type Address, NONE, type Pages, startOf } from "./pages.ts";
import { Slots } from "./slots.ts";

/**
 * The offset of the link to the next chunk. A record has its link at the same offset, so it is the
 * head of its own list.
 */
const NEXT_CHUNK = 0;
const PREVIOUS = 4;
const PAYLOAD = 8;
export const CHUNK_BYTES = 8192;
const PAYLOAD_BYTES = CHUNK_BYTES - PAYLOAD;

/** Returns the number of chunks of a value. Every chunk is full. */
export function chunkCount(valueBytes: number): number {
  return Math.floor(valueBytes / PAYLOAD_BYTES);
}

/**
 * Returns the length of the tail: the end of a value that fills no chunk and stays in the record.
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

  /** Stores all of `value` except its tail. */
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

  /** Fills all of `value` except its tail. */
  read(record: Address, value: Uint8Array): void {
    let chunk = record;
    for (let offset = 0; offset + PAYLOAD_BYTES <= value.length; offset += PAYLOAD_BYTES) {
      chunk = this.#next(chunk);
      value.set(this.#payload(chunk), offset);
    }
  }

  /**
   * Frees the chunks of a record. This may move other chunks, but no record changes its address.
   */
  free(record: Address): void {
    for (let chunk = this.#next(record); chunk !== NONE; chunk = this.#next(record)) {
      this.#link(record, this.#next(chunk));
      this.#slots.free(chunk);
    }
  }

  /** Updates the backward link of the next chunk after a record or chunk has moved. */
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
