// Implements `total_changes()` per session. SQLite's built-in function counts every caller's
// writes, and unlike `changes()` it can't be reset with a dummy write. Instead, each session keeps
// its own count, which is substituted into the SQL in place of the function call.

import type { Result, SessionState } from "./statement.ts";
import { tokensOf } from "./tokens.ts";

export class TotalChanges {
  /** The current caller's total, or null if the caller doesn't have one. */
  ofCaller: number | null = null;
  readonly #ask: () => number;
  #ofConnection = 0;

  /** `ask` must return the value of SQLite's built-in `total_changes()`. */
  constructor(ask: () => number) {
    this.#ask = ask;
  }

  /** Switches to a new caller's count. Must be called before running that caller's statements. */
  adopt(session: SessionState | undefined): void {
    this.ofCaller = session?.totalChanges ?? null;
    if (this.ofCaller !== null) this.#ofConnection = this.#ask();
  }

  /** Runs a dummy write without adding it to the caller's count. */
  exclude(write: () => void): void {
    const before = this.#ask();
    write();
    this.#ofConnection += this.#ask() - before;
  }

  /**
   * Updates the count and returns the result with `indirectChanges` filled in. Must be called after
   * every statement.
   */
  count(result: Result): Result {
    if (this.ofCaller === null) return result;
    const before = this.#ofConnection;
    this.#ofConnection = this.#ask();
    const all = this.#ofConnection - before;
    this.ofCaller += all;
    return all === result.changes ? result : { ...result, indirectChanges: all - result.changes };
  }

  /** Returns the SQL with each `total_changes()` call replaced by the caller's count. */
  replaceCallsIn(sql: string): string {
    const tokens = [...tokensOf(sql)];
    let replaced = "";
    let end = 0;
    for (const [at, { text, index }] of tokens.entries()) {
      const [open, close] = tokens.slice(at + 1, at + 3);
      if (text !== "total_changes" || open?.text !== "(" || close?.text !== ")") continue;
      // Substitute an expression, because `ORDER BY` would treat a bare integer as a column number.
      replaced += `${sql.slice(end, index)}(0 + ${this.ofCaller})`;
      end = close.index + 1;
    }
    return replaced + sql.slice(end);
  }
}
