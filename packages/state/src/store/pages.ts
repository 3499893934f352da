// Memory outside of the JavaScript heap. All pages have the same size, so a page that held small
// records can later hold large records.
//
// Pages are cut from large blocks and lie without gaps: when a page is freed, the last page moves
// into its place. Otherwise a few scattered pages could keep all blocks in memory.

export const PAGE_BYTES: number = 64 * 1024;
const SLOT_BITS = 11;
const SLOT_MASK = (1 << SLOT_BITS) - 1;
const MAX_PAGES = 2 ** (31 - SLOT_BITS);
/**
 * The system's allocator returns a block of this size to the operating system, but may keep smaller
 * blocks.
 */
const MAX_BLOCK_BYTES = 32 * 1024 * 1024;

/** The id of a page and the number of a slot in it. Moving a page changes no address. */
export type Address = number;
/** The null pointer, which unlike `undefined` can be stored in bytes. No page has the id 0. */
export const NONE: Address = 0;

type Block = { readonly bytes: Uint8Array; readonly view: DataView };

export type Page = {
  readonly id: number;
  readonly slotBytes: number;
  /** The page occupies `PAGE_BYTES` from `start` in the block that `bytes` and `view` show. */
  bytes: Uint8Array;
  view: DataView;
  start: number;
  /** The position of the page among all pages. */
  place: number;
};

export function addressOf(page: Page, slot: number): Address {
  return (page.id << SLOT_BITS) | slot;
}

/** Returns the offset of a slot in the `bytes` and the `view` of its page. */
export function startOf(page: Page, address: Address): number {
  return page.start + (address & SLOT_MASK) * page.slotBytes;
}

/**
 * Reuses freed blocks until the garbage collector takes them. Otherwise a store that shrinks and
 * grows would allocate new blocks while the old blocks still occupy memory.
 */
export class BlockPool {
  readonly #bySize = new Map<number, WeakRef<Block>[]>();

  /** Returns a block with arbitrary content. */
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
    const freed = this.#bySize.get(block.bytes.length) ?? [];
    freed.push(new WeakRef(block));
    this.#bySize.set(block.bytes.length, freed);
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

  /** Reads the 32-bit integer at the offset `field` of a slot. */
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
    if (id >= MAX_PAGES) throw new RangeError("the store has reached its limit of 64 GiB");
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

  /** Releases all memory at once. The pages cannot be used afterwards. */
  close(): void {
    this.#byId.length = 0;
    this.#byPlace.length = 0;
    while (this.#blocks.length > 0) this.#removeBlock();
  }

  /** Blocks double in size, so that a small store stays small. */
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
  throw new RangeError(`the store has no page for the address ${address}`);
}
