// The interface that a running query uses to tell a watch what it has read.

/** Is notified of each read made during a single run of a query. */
export type ReadObserver = {
  /** Called when the query looks up a key, even if the key doesn't exist. */
  onKey(table: string, key: string): void;
  /**
   * Called when the query iterates over or counts the keys with a given prefix. An empty prefix
   * means the whole table.
   */
  onScan(table: string, prefix: string): void;
  /**
   * Called when the query reads something that can change without a write, such as `context.now`.
   */
  onTime(): void;
};
