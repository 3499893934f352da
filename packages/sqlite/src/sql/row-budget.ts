// Limits how much memory the rows from one call can use. The `all()` method in `node:sqlite` keeps
// collecting rows until the heap runs out, so a missing join condition would be enough to crash a
// node.

import { QuorateError } from "@quorate/contracts";
import { memoryOfProcess } from "@quorate/node/internal";
import type { Value } from "./statement.ts";

/**
 * Estimated memory overheads, not counting the data itself. Each row is allocated twice, first as
 * an array and then as an object.
 */
const ROW_BYTES = 128;
const VALUE_BYTES = 40;
const BLOB_BYTES = 200;

export class RowBudget {
  readonly #limitBytes: number;
  #usedBytes = 0;

  constructor(limitBytes: number = rowLimitOfProcess()) {
    this.#limitBytes = limitBytes;
  }

  /** Resets the budget at the start of a call. */
  reset(): void {
    this.#usedBytes = 0;
  }

  /**
   * Collects up to `maxRows` rows. If they exceed the budget, stops the statement and throws
   * `QUORATE_TOO_LARGE`. Stopping a write this way doesn't undo its changes.
   */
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
      // Close the iterator explicitly. After a SQLite error it would otherwise leave the statement
      // active and its tables locked.
      source.return?.();
      throw error;
    }
  }
}

/**
 * Returns the default limit, in bytes, for the rows from one call, based on the memory available to
 * this process.
 */
export function rowLimitOfProcess(): number {
  const { heapBytes, processBytes } = memoryOfProcess();
  // Leave plenty of headroom, because a character can take two bytes and the caller needs memory to
  // process the rows.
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
    message: `the rows returned by this call need more than ${limitBytes} bytes of memory`,
    hint: "use `LIMIT` to read fewer rows at a time, or give the process more memory",
    details: { limitBytes },
  });
}
