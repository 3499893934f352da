// Manages off-heap memory in fixed-size pages. Because all pages are the same size, a page that
// once held small records can be reused for large ones.
//
// Pages are carved out of large blocks and kept contiguous: when a page is freed, the last page is
// moved into the gap. Otherwise a few scattered pages could keep every block from being released.

export const PAGE_BYTES: number = 64 * 1024;
const SLOT_BITS = 11;
const SLOT_MASK = (1 << SLOT_BITS) - 1;
const MAX_PAGES = 2 ** (31 - SLOT_BITS);
/**
 * Large enough that the system allocator returns a freed block to the operating system, which it
 * may not do for smaller blocks.
 */
const MAX_BLOCK_BYTES = 32 * 1024 * 1024;

/**
 * A page ID and a slot number packed into one integer. Addresses stay valid when a page is moved.
 */
export type Address = number;
/**
 * The null address. Unlike `undefined`, it can be stored in a byte buffer. Page ID 0 is reserved so
 * that no real address is zero.
 */
export const NONE: Address = 0;

type Block = { readonly bytes: Uint8Array; readonly view: DataView };

export type Page = {
  readonly id: number;
  readonly slotBytes: number;
  /**
   * `bytes` and `view` cover the whole block. This page occupies the `PAGE_BYTES` beginning at
   * `start`.
   */
  bytes: Uint8Array;
  view: DataView;
  start: number;
  /** The page's index when all pages are listed in memory order. */
  place: number;
};

export function addressOf(page: Page, slot: number): Address {
  return (page.id << SLOT_BITS) | slot;
}

/** Returns a slot's byte offset within `page.bytes` and `page.view`. */
export function startOf(page: Page, address: Address): number {
  return page.start + (address & SLOT_MASK) * page.slotBytes;
}

/**
 * Makes freed blocks available for reuse until they're garbage collected. Otherwise a store that
 * shrinks and then grows again would allocate new blocks while the old ones were still taking up
 * memory.
 */
export class BlockPool {
  readonly #bySize = new Map<number, WeakRef<Block>[]>();

  /** Returns a block of the given size. Reused blocks aren't zeroed. */
  take(sizeBytes: number): Block {
    const freed = this.#bySize.get(sizeBytes) ?? [];
    while (freed.length > 0) {
      const block = freed.pop()?.deref();
      if (block !== undefined) return block;
    }
    const buffer = new ArrayBuffer(sizeBytes);
    return { bytes: new Uint8Array(buffer), view: new DataView(buffer) };
  }

  give(block: Block): void {
    this.#bySize.getOrInsert(block.bytes.length, []).push(new WeakRef(block));
  }
}

export class Pages {
  readonly #pool: BlockPool;
  readonly #blocks: Block[] = [];
  readonly #byPlace: Page[] = [];
  readonly #byId: (Page | undefined)[] = [undefined];
  readonly #freeIds: number[] = [];

  constructor(pool: BlockPool) {
    this.#pool = pool;
  }

  of(address: Address): Page {
    return this.#byId[address >> SLOT_BITS] ?? noPage(address);
  }

  /** Reads the 32-bit integer at offset `field` within a slot. */
  get(address: Address, field: number): number {
    const page = this.of(address);
    return page.view.getInt32(startOf(page, address) + field, true);
  }

  set(address: Address, field: number, value: number): void {
    const page = this.of(address);
    page.view.setInt32(startOf(page, address) + field, value, true);
  }

  allocate(slotBytes: number): Page {
    const id = this.#freeIds.pop() ?? this.#byId.length;
    if (id >= MAX_PAGES) throw new RangeError("the record store has reached its 64 GiB limit");
    const last = this.#byPlace.at(-1);
    const hasRoom = last !== undefined && last.start + PAGE_BYTES < last.bytes.length;
    const { bytes, view } = hasRoom ? last : this.#addBlock();
    const start = hasRoom ? last.start + PAGE_BYTES : 0;
    const page = { id, slotBytes, bytes, view, start, place: this.#byPlace.length };
    this.#byPlace.push(page);
    this.#byId[id] = page;
    return page;
  }

  free(page: Page): void {
    this.#byId[page.id] = undefined;
    this.#freeIds.push(page.id);
    const last = this.#byPlace.pop() ?? page;
    const emptiesBlock = last.start === 0;
    if (last !== page) {
      page.bytes.set(last.bytes.subarray(last.start, last.start + PAGE_BYTES), page.start);
      last.bytes = page.bytes;
      last.view = page.view;
      last.start = page.start;
      last.place = page.place;
      this.#byPlace[page.place] = last;
    }
    if (emptiesBlock) this.#removeBlock();
  }

  /** Releases all blocks at once. The pages must not be used afterwards. */
  close(): void {
    this.#byId.length = 0;
    this.#byPlace.length = 0;
    while (this.#blocks.length > 0) this.#removeBlock();
  }

  /**
   * Each block is twice the size of the last, up to a limit, so that a small store doesn't allocate
   * much memory.
   */
  #addBlock(): Block {
    const sizeBytes = Math.min(PAGE_BYTES * 2 ** this.#blocks.length, MAX_BLOCK_BYTES);
    const block = this.#pool.take(sizeBytes);
    this.#blocks.push(block);
    return block;
  }

  #removeBlock(): void {
    const block = this.#blocks.pop();
    if (block !== undefined) this.#pool.give(block);
  }
}

function noPage(address: Address): never {
  throw new RangeError(`the record store has no page for address ${address}`);
}
