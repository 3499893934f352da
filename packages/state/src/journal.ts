// The journal of the running command: every write, so that a refused or failed command can be undone, and the sizes and the hash
// that all tables share.

import { QuorateError } from "@quorate/contracts";
import { type Data, DataCopier } from "./data.ts";
import { DataHash } from "./data-hash.ts";
import { refusal } from "./refusal.ts";
import type { Cell, TableStore } from "./table-store.ts";

/** One write: the cell, and its contents before. A list that is linked backwards, as undoing reads it. */
export type Write = {
  readonly table: TableStore;
  readonly cell: Cell;
  /** Undefined if the key was absent. */
  readonly value: Data | undefined;
  readonly sizeBytes: number;
  /** The write before this one. */
  readonly previous: Write | undefined;
};

/** Receives what a query reads: single keys, all keys with a prefix, and the time. */
export type ReadObserver = {
  readonly onKey: (table: TableStore, key: string) => void;
  readonly onScan: (table: TableStore, prefix: string) => void;
  readonly onTime: () => void;
};

/** The parts that all tables of a state share. */
export class Journal {
  readonly copier: DataCopier = new DataCopier();
  /** Folds in every write and every answer, in the order of the log. */
  readonly hash: DataHash = new DataHash();
  /** The size of all keys and values, in bytes. */
  sizeBytes = 0;
  maxSizeBytes: number = Number.POSITIVE_INFINITY;
  /** The free bytes when a write was last refused for lack of them. Only for monitoring: snapshots omit it. */
  freeBytesAtRefusal = 0;
  observer: ReadObserver | undefined;
  #lastWrite: Write | undefined;
  #isOpen = false;
  #sizeBefore = 0;

  /** The last write of the command that runs, or ran last. */
  get lastWrite(): Write | undefined {
    return this.#lastWrite;
  }

  /** Starts a command: from here to `commit` or `undo`, tables may be written. */
  begin(): void {
    this.#lastWrite = undefined;
    this.#isOpen = true;
    this.#sizeBefore = this.sizeBytes;
    this.hash.mark();
  }

  /** Ends the command and keeps its writes. */
  commit(): void {
    this.#isOpen = false;
    for (let write = this.#lastWrite; write !== undefined; write = write.previous) {
      if (write.cell.value === undefined) write.table.tidy();
    }
  }

  /** Ends the command and restores the state before it. */
  undo(): void {
    this.#isOpen = false;
    for (let write = this.#lastWrite; write !== undefined; write = write.previous)
      write.table.undo(write);
    this.#lastWrite = undefined;
    this.sizeBytes = this.#sizeBefore;
    this.hash.rewind();
  }

  /** Notes a write before it is made. Throws outside of commands, and the refusal `QUORATE_STATE_FULL`. */
  add(table: TableStore, cell: Cell, newSizeBytes: number): void {
    if (!this.#isOpen) throw writeOutsideCommand(table.name);
    const { value, sizeBytes } = cell;
    const growthBytes = newSizeBytes - sizeBytes;
    if (growthBytes > 0 && this.sizeBytes + growthBytes > this.maxSizeBytes) {
      this.freeBytesAtRefusal = this.maxSizeBytes - this.#sizeBefore;
      // Part of the contract of tables: it ends the command like any refusal.
      throw refusal("QUORATE_STATE_FULL", { maxBytes: this.maxSizeBytes }) as unknown;
    }
    this.sizeBytes += growthBytes;
    this.#lastWrite = { table, cell, value, sizeBytes, previous: this.#lastWrite };
  }
}

function writeOutsideCommand(table: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_WRITE_OUTSIDE_COMMAND",
    message: `table ${table} was written outside of a command`,
    hint: "write tables in commands only, and before the command returns: queries must not change the state",
  });
}
