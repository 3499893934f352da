// `total_changes()` of a session. SQLite's own function counts the writes of all callers, and a
// write cannot reset it. So each session keeps its count, which replaces the calls in a statement.

import type { Result, SessionState } from "./statement.ts";
import { tokensOf } from "./tokens.ts";

export class TotalChanges {
  /** The count of the present caller, or null if that caller has none. */
  ofCaller: number | null = null;
  readonly #ask: () => number;
  #ofConnection = 0;

  /** `ask` returns the value of SQLite's own function. */
  constructor(ask: () => number) {
    this.#ask = ask;
  }

  /** Call it before the statements of a caller. */
  adopt(session: SessionState | undefined): void {
    this.ofCaller = session?.totalChanges ?? null;
    if (this.ofCaller !== null) this.#ofConnection = this.#ask();
  }

  /** Call it after each statement. Returns the result with its `indirectChanges`. */
  count(result: Result): Result {
    if (this.ofCaller === null) return result;
    const before = this.#ofConnection;
    this.#ofConnection = this.#ask();
    const all = this.#ofConnection - before;
    this.ofCaller += all;
    return all === result.changes ? result : { ...result, indirectChanges: all - result.changes };
  }

  /** Returns the statement with the count of the caller in place of each call. */
  replaceCallsIn(sql: string): string {
    const tokens = [...tokensOf(sql)];
    let replaced = "";
    let end = 0;
    for (const [at, { text, index }] of tokens.entries()) {
      const [open, close] = tokens.slice(at + 1, at + 3);
      if (text !== "total_changes" || open?.text !== "(" || close?.text !== ")") continue;
      // After `ORDER BY`, a plain number would name a column.
      replaced += `${sql.slice(end, index)}(0 + ${this.ofCaller})`;
      end = close.index + 1;
    }
    return replaced + sql.slice(end);
  }
}
