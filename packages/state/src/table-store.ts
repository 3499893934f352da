// The contents of one table: a map from key to a cell that is changed in place, and all cells in the order in which their keys
// were added. A persistent or copied-on-write structure costs two to three times as much per write.

import { QuorateError } from "@quorate/contracts";
import { type Data, detached } from "./data.ts";
import { hashOf } from "./data-hash.ts";
import type { Journal, Write } from "./journal.ts";
import { KeyIndex } from "./key-index.ts";
import { type Chained, KeyTable } from "./key-table.ts";
import { maxPageEntries, type Page, type PageRequest, type WritableTable } from "./table.ts";

/** One key. Its value is undefined when the key was deleted. */
export interface Cell extends Chained<Cell> {
  value: Data | undefined;
  sizeBytes: number;
}

/** The contents of a table at one moment. */
export type TableView = {
  readonly name: string;
  readonly size: number;
  /** Can be read once, until the next view is taken. */
  readonly entries: Iterable<readonly [key: string, value: Data]>;
};

const CELL_BYTES = 100;
const MAX_PAGE_BYTES = 1024 * 1024;
const DELETED_MARK = 0x5bd1e995;
/** Deleted cells that are not worth a tidying. */
const MIN_TIDY = 1000;

/** A table of a running state. */
export class TableStore implements WritableTable<Data> {
  readonly name: string;
  readonly #journal: Journal;
  readonly #nameHash: number;
  readonly #cells = new KeyTable<Cell>();
  readonly #index = new KeyIndex<Cell>();
  /** Includes deleted cells until the next tidying, so that undoing a deletion restores the key's place. */
  #order: Cell[] = [];
  /** Values that were overwritten since the last view was taken; undefined while no view is read. */
  #overwritten: Map<Cell, Data | undefined> | undefined;
  /** The latest look-up: a `set` mostly follows the `get` of the same key. */
  #lastKey: string | undefined;
  #lastCell: Cell | undefined;
  #mayHoldBytes = false;

  constructor(name: string, journal: Journal) {
    this.name = name;
    this.#journal = journal;
    this.#nameHash = hashOf(name)[0];
  }

  get size(): number {
    this.#journal.observer?.onScan(this, "");
    return this.#cells.size;
  }

  get(key: string): Data | undefined {
    this.#journal.observer?.onKey(this, key);
    const value = this.#find(key)?.value;
    return this.#mayHoldBytes ? detached(value) : value;
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  *entries(): IterableIterator<readonly [string, Data]> {
    this.#journal.observer?.onScan(this, "");
    // The list grows while a command adds keys; like a Map, the walk includes them.
    for (const { key, value } of this.#order) if (value !== undefined) yield [key, detached(value)];
  }

  page(request: PageRequest = {}): Page<Data> {
    const { first, prefix, limit } = rangeOf(request);
    this.#journal.observer?.onScan(this, prefix);
    const entries: (readonly [string, Data])[] = [];
    let pageBytes = 0;
    for (const { key, value, sizeBytes } of this.#index.from(first)) {
      if (!key.startsWith(prefix)) break;
      pageBytes += sizeBytes;
      const next = entries.at(-1)?.[0];
      if (next !== undefined && (entries.length === limit || pageBytes > MAX_PAGE_BYTES))
        return { entries, next };
      if (value !== undefined) entries.push([key, detached(value)]);
    }
    return { entries };
  }

  set(key: string, value: Data): void {
    const { copier, hash } = this.#journal;
    const copy = copier.copy(value);
    const sizeBytes = CELL_BYTES + key.length + copier.sizeBytes;
    const known = this.#find(key);
    const cell = known ?? newCell(key);
    this.#journal.add(this, cell, sizeBytes);
    this.#mayHoldBytes ||= copier.holdsBytes;
    this.#put(cell, copy, sizeBytes);
    if (known === undefined) this.#add(cell);
    hash.add(this.#nameHash);
    hash.addText(key);
    hash.addValue(copy);
  }

  delete(key: string): boolean {
    this.#journal.observer?.onKey(this, key);
    const cell = this.#find(key);
    if (cell === undefined) return false;
    this.#journal.add(this, cell, 0);
    this.#put(cell, undefined, 0);
    this.#remove(cell);
    this.#journal.hash.add(this.#nameHash ^ DELETED_MARK);
    this.#journal.hash.addText(key);
    return true;
  }

  /** Adds a key of a snapshot. The hash stays as it is: a snapshot carries its own. */
  load(key: string, value: Data): void {
    const { copier } = this.#journal;
    const cell = newCell(key);
    cell.value = copier.copy(value);
    cell.sizeBytes = CELL_BYTES + key.length + copier.sizeBytes;
    this.#journal.sizeBytes += cell.sizeBytes;
    this.#mayHoldBytes ||= copier.holdsBytes;
    this.#add(cell);
  }

  /** Undoes the latest write that was not undone yet. */
  undo({ cell, value, sizeBytes }: Write): void {
    if (value === undefined) {
      this.#remove(cell);
      this.#order.pop();
    } else if (cell.value === undefined) {
      this.#cells.add(cell);
      this.#index.add(cell);
    }
    this.#lastKey = undefined;
    this.#put(cell, value, sizeBytes);
  }

  /** Forgets deleted cells when they are the majority. Must not run during a command, which may be undone. */
  tidy(): void {
    const deleted = this.#order.length - this.#cells.size;
    if (deleted <= MIN_TIDY || deleted <= this.#cells.size) return;
    // A new list: a view may still be reading the old one.
    this.#order = this.#order.filter(({ value }) => value !== undefined);
  }

  /** Returns the contents of this moment, to be read while writes go on. Taking it costs nothing. */
  view(): TableView {
    const overwritten = new Map<Cell, Data | undefined>();
    this.#overwritten = overwritten;
    const entries = this.#read(this.#order, this.#order.length, overwritten);
    return { name: this.name, size: this.#cells.size, entries };
  }

  *#read(
    order: readonly Cell[],
    length: number,
    overwritten: Map<Cell, Data | undefined>,
  ): Generator<[string, Data]> {
    try {
      for (let at = 0; at < length; at += 1) {
        if (this.#overwritten !== overwritten)
          throw new Error(`a later view of table ${this.name} ended this one`);
        const cell = order[at];
        if (cell === undefined) continue;
        const value = overwritten.has(cell) ? overwritten.get(cell) : cell.value;
        if (value !== undefined) yield [cell.key, value];
      }
    } finally {
      if (this.#overwritten === overwritten) this.#overwritten = undefined;
    }
  }

  #find(key: string): Cell | undefined {
    // The input of a query may be anything.
    if (typeof key !== "string") return undefined;
    if (key !== this.#lastKey) {
      this.#lastKey = key;
      this.#lastCell = this.#cells.get(key);
    }
    return this.#lastCell;
  }

  #put(cell: Cell, value: Data | undefined, sizeBytes: number): void {
    if (this.#overwritten !== undefined && !this.#overwritten.has(cell))
      this.#overwritten.set(cell, cell.value);
    cell.value = value;
    cell.sizeBytes = sizeBytes;
  }

  #add(cell: Cell): void {
    this.#cells.add(cell);
    this.#index.add(cell);
    this.#order.push(cell);
    this.#lastKey = cell.key;
    this.#lastCell = cell;
  }

  #remove(cell: Cell): void {
    this.#cells.remove(cell);
    this.#index.remove(cell);
    this.#lastKey = undefined;
  }
}

function rangeOf(request: PageRequest): {
  readonly first: string;
  readonly prefix: string;
  readonly limit: number;
} {
  if (typeof request !== "object" || request === null)
    throw invalidPage("the request is not an object");
  const { prefix = "", after, limit = 100 } = request;
  if (typeof prefix !== "string") throw invalidPage("prefix is not text");
  if (after !== undefined && typeof after !== "string") throw invalidPage("after is not text");
  if (!Number.isInteger(limit) || limit < 1 || limit > maxPageEntries)
    throw invalidPage("limit is out of range");
  // Appending \0 gives the least text that is greater.
  return { first: after === undefined || after < prefix ? prefix : `${after}\0`, prefix, limit };
}

function invalidPage(problem: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_INPUT_INVALID",
    message: `cannot list keys: ${problem}`,
    hint: `pass { prefix, after, limit }: two texts and a whole number from 1 to ${maxPageEntries}, each optional`,
  });
}

function newCell(key: string): Cell {
  if (typeof key === "string" && key.isWellFormed())
    return { key, hash: 0, next: undefined, value: undefined, sizeBytes: 0 };
  throw new QuorateError({
    code: "QUORATE_DATA_INVALID",
    message: `the key ${JSON.stringify(key)} is not text, or holds half a surrogate pair`,
    hint: "use well-formed text as keys",
  });
}
