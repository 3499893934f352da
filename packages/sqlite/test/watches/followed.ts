// Reads a watch in the background, so that a test can look at its results at any time.

import type { Database, SqlArguments, SqlRow, WatchOptions } from "../../src/index.ts";

/** A watch runs at most every 100 ms, and a follower learns of a commit with the next message. */
export const DELIVERY_MS = 300;

export class Followed {
  readonly results: SqlRow[][] = [];
  error: unknown;
  hasEnded = false;

  constructor(db: Database, sql: string, values: SqlArguments = [], options: WatchOptions = {}) {
    void this.#read(db.watch(sql, values, options));
  }

  get latest(): SqlRow[] | undefined {
    return this.results.at(-1);
  }

  async #read(watch: AsyncIterable<SqlRow[]>): Promise<void> {
    try {
      for await (const rows of watch) this.results.push(rows);
    } catch (error) {
      this.error = error;
    }
    this.hasEnded = true;
  }
}
