// A slot allocator that never fragments. Each page holds slots of a single size, and the slots in
// each size class are kept contiguous: when one is freed, the last slot is moved into the gap. As a
// result, memory usage depends only on the records currently stored, and the store never needs
// compacting.

import { type Address, addressOf, PAGE_BYTES, type Page, type Pages, startOf } from "./pages.ts";

/** Rounds `sizeBytes` up to a slot size. `sizeBytes` must be between 32 and `PAGE_BYTES`. */
export function slotBytesFor(sizeBytes: number): number {
  // Use only eight size classes per power of two, because every class in use wastes part of a page.
  const step = Math.max(8, 1 << (28 - Math.clz32(sizeBytes)));
  const rounded = Math.ceil(sizeBytes / step) * step;
  const slotsInPage = Math.floor(PAGE_BYTES / rounded);
  return Math.floor(PAGE_BYTES / slotsInPage);
}

type SizeClass = { readonly pages: Page[]; readonly slotsInPage: number; count: number };

/**
 * Called when a slot is moved, so that all pointers to it can be updated. The slot's contents can
 * be read at both addresses until the callback returns.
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

  /** Allocates a slot without zeroing it. This never moves other slots. */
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
   * Frees a slot. Filling the gap may move another slot and a page, which invalidates any addresses
   * and views that the caller is holding.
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
    return this.#classes.getOrInsertComputed(slotBytes, () => ({
      pages: [],
      slotsInPage: Math.floor(PAGE_BYTES / slotBytes),
      count: 0,
    }));
  }
}
