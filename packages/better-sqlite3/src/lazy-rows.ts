// Loads an iterator's rows on demand, so that an application that stops early doesn't pay for the
// rest of the result.
//
// The rows come from a read loan (rule 3 in index.ts), which the node can't keep valid for long. We
// therefore load the remaining rows before this thread calls the node or runs another statement,
// once the cursor has been open for a second, or when the node recalls it. The node only waits a few
// seconds for that. If the loan is revoked first, the node runs the query again. We only continue
// with that result if it starts with the rows that the application has already seen, because an
// iterator must never mix two versions of the database.

import { clearInterval, setInterval } from "node:timers";
import { isDeepStrictEqual } from "node:util";
import type { BorrowedCursor, Value } from "@quorate/sqlite/internal";
import { errorOf } from "./errors.ts";
import type { Executed } from "./protocol.ts";

type Row = readonly Value[];

type Parts = {
  /** Undefined if the query can't run locally. */
  readonly cursor: BorrowedCursor | undefined;
  /** Runs the query again, without a cursor. */
  readonly loadAll: () => Executed;
  /** Called when the cursor is closed. */
  readonly onLoaded: () => void;
};

const BATCH_ROWS = 100;
const MAX_OPEN_MS = 1000;
const CHECK_EVERY_MS = 10;

export class LazyRows {
  columns: readonly string[];
  readonly #parts: Parts;
  readonly #openUntilMs = performance.now() + MAX_OPEN_MS;
  #cursor: BorrowedCursor | undefined;
  #timer: NodeJS.Timeout | undefined;
  /** Every row loaded so far, including those that `next` has returned. */
  #rows: Row[] = [];
  #position = 0;
  #failure: { readonly error: unknown } | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#cursor = parts.cursor;
    this.columns = parts.cursor?.columns ?? [];
    if (parts.cursor === undefined) this.#loadAll();
  }

  /** Returns the next row, or undefined if there are no more. */
  next(): Row | undefined {
    this.#loadRestIfDue();
    if (this.#position === this.#rows.length) this.#load(BATCH_ROWS);
    if (this.#failure !== undefined) throw this.#failure.error;
    // The timer covers an application that waits between rows or abandons the iterator.
    if (this.#cursor !== undefined) {
      this.#timer ??= setInterval(() => this.#loadRestIfDue(), CHECK_EVERY_MS).unref();
    }
    return this.#rows[this.#position++];
  }

  /** Loads the remaining rows. If that fails, the error is thrown by the next call to `next`. */
  loadRest(): void {
    this.#load(Infinity);
  }

  close(): void {
    const cursor = this.#cursor;
    if (cursor === undefined) return;
    this.#cursor = undefined;
    clearInterval(this.#timer);
    this.#parts.onLoaded();
    cursor.close();
  }

  #loadRestIfDue(): void {
    if (this.#cursor === undefined) return;
    if (this.#cursor.isRecalled() || performance.now() >= this.#openUntilMs) this.loadRest();
  }

  #load(count: number): void {
    if (this.#cursor === undefined) return;
    const batch = this.#cursor.take(count);
    if (batch === undefined || batch.length < count) this.close();
    if (batch === undefined) this.#loadAll();
    else for (const row of batch) this.#rows.push(row);
  }

  #loadAll(): void {
    try {
      const { columns, rows } = this.#parts.loadAll();
      const seen = this.#rows.slice(0, this.#position);
      const isSame = isDeepStrictEqual(
        [this.columns, seen],
        [columns, rows.slice(0, this.#position)],
      );
      if (this.#position > 0 && !isSame) throw rowsChanged();
      this.columns = columns;
      this.#rows = [...rows];
    } catch (error) {
      this.#failure = { error };
    }
  }
}

function rowsChanged(): Error {
  return errorOf({
    code: "QUORATE_TRANSACTION_LOST",
    message: "`iterate` was interrupted, and the query no longer returns the same rows",
    hint: "run the query again, and use `all` if the loop blocks for seconds at a time",
    outcome: "none",
    retryable: true,
  });
}
