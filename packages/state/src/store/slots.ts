// An allocator without fragmentation. Each page holds slots of one size, and the slots of each size
// lie without gaps: when a slot is freed, the last slot moves into its place. So the memory in use
// depends only on the current records, and the store never needs a compaction.

import { type Address, addressOf, PAGE_BYTES, type Page, type Pages, startOf } from "./pages.ts";

/** Returns the size of the slot that holds `sizeBytes`, which must be 32 to `PAGE_BYTES`. */
export function slotBytesFor(sizeBytes: number): number {
  // There are only eight sizes for each power of two, because every size in use costs one partly
  // empty page.
  const step = Math.max(8, 1 << (28 - Math.clz32(sizeBytes)));
  const rounded = Math.ceil(sizeBytes / step) * step;
  const slotsInPage = Math.floor(PAGE_BYTES / rounded);
  return Math.floor(PAGE_BYTES / slotsInPage);
}

type SizeClass = { readonly pages: Page[]; readonly slotsInPage: number; count: number };

/**
 * Called when a slot moves, to update every pointer to it. During the call, both addresses hold the
 * content.
 */
export type OnMove = (from: Address, to: Address) => void;

export class Slots {
  readonly #pages: Pages;
  readonly #onMove: OnMove;
  readonly #classes = new Map<number, SizeClass>();

  constructor(pages: Pages, onMove: OnMove) {
    this.#pages = pages;
    this.#onMove = onMove;
  }

  /** Returns a slot with arbitrary content. No other slot moves. */
  allocate(slotBytes: number): Address {
    const sizeClass = this.#classOf(slotBytes);
    const slot = sizeClass.count % sizeClass.slotsInPage;
    let page = sizeClass.pages.at(-1);
    if (page === undefined || slot === 0) {
      page = this.#pages.allocate(slotBytes);
      sizeClass.pages.push(page);
    }
    sizeClass.count += 1;
    return addressOf(page, slot);
  }

  /**
   * Frees a slot. This may move another slot and a page, so all addresses and views that the caller
   * holds become invalid.
   */
  free(address: Address): void {
    const page = this.#pages.of(address);
    const sizeClass = this.#classOf(page.slotBytes);
    sizeClass.count -= 1;
    const lastPage = sizeClass.pages.at(-1) ?? page;
    const lastSlot = sizeClass.count % sizeClass.slotsInPage;
    const last = addressOf(lastPage, lastSlot);
    if (last !== address) {
      const start = startOf(lastPage, last);
      const content = lastPage.bytes.subarray(start, start + page.slotBytes);
      page.bytes.set(content, startOf(page, address));
      this.#onMove(last, address);
    }
    if (lastSlot === 0) {
      sizeClass.pages.pop();
      this.#pages.free(lastPage);
    }
  }

  #classOf(slotBytes: number): SizeClass {
    let sizeClass = this.#classes.get(slotBytes);
    if (sizeClass === undefined) {
      sizeClass = { pages: [], slotsInPage: Math.floor(PAGE_BYTES / slotBytes), count: 0 };
      this.#classes.set(slotBytes, sizeClass);
    }
    return sizeClass;
  }
}
