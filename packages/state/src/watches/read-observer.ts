// The interface through which a running query reports its reads to a watch.

/** Receives the reads of one run of a query. */
export type ReadObserver = {
  /** The query looked up a key, whether or not the table has it. */
  onKey(table: string, key: string): void;
  /**
   * The query walked or counted the keys with a prefix. The prefix is empty for the whole table.
   */
  onScan(table: string, prefix: string): void;
  /** The query read something that changes without a write to its keys, such as `context.now`. */
  onTime(): void;
};
