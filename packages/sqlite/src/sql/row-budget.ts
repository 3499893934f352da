// Limits the memory of the rows of one call. `all` of `node:sqlite` collects rows until the heap is
// exhausted, which ends the process: a forgotten join condition would cost a node.

import { QuorateError } from "@quorate/contracts";
import { memoryOfProcess } from "@quorate/node/internal";
import type { Value } from "./statement.ts";

/** The estimated memory besides the content. A row is first an array, and then an object. */
const ROW_BYTES = 128;
const VALUE_BYTES = 40;
const BLOB_BYTES = 200;

export class RowBudget {
  readonly #limitBytes: number;
  #usedBytes = 0;

  constructor(limitBytes: number = rowLimitOfProcess()) {
    this.#limitBytes = limitBytes;
  }

  /** Begins the next call. */
  reset(): void {
    this.#usedBytes = 0;
  }

  /** Throws `QUORATE_TOO_LARGE`, and ends the statement. A write keeps its changes then. */
  collect(source: IterableIterator<Value[]>, maxRows: number = Infinity): Value[][] {
    const rows: Value[][] = [];
    try {
      for (const row of source) {
        this.#usedBytes += sizeOf(row);
        if (this.#usedBytes > this.#limitBytes) throw tooLarge(this.#limitBytes);
        rows.push(row);
        if (rows.length === maxRows) break;
      }
      return rows;
    } catch (error) {
      // After an error of SQLite, the iterator leaves its statement active, and its tables locked.
      source.return?.();
      throw error;
    }
  }
}

/** Returns the most bytes for the rows of one call in this process. */
export function rowLimitOfProcess(): number {
  const { heapBytes, processBytes } = memoryOfProcess();
  // A character can take two bytes, and the caller needs room to work with the rows.
  return Math.floor(Math.min(heapBytes / 4, processBytes / 8));
}

function sizeOf(row: readonly Value[]): number {
  let sizeBytes = ROW_BYTES + row.length * VALUE_BYTES;
  for (const value of row) {
    if (typeof value === "string") sizeBytes += value.length;
    else if (value instanceof Uint8Array) sizeBytes += BLOB_BYTES + value.length;
  }
  return sizeBytes;
}

function tooLarge(limitBytes: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `the rows of the call need more than ${limitBytes} bytes of memory`,
    hint: "read the rows in portions, with LIMIT, or give the process more memory",
    details: { limitBytes },
  });
}
