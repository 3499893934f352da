/**
 * Identifies who defines the commands in a cluster's log. It's `"application"` if you start a
 * `RaftNode` with your own state machine, and `"quorate"` for Quorate's tables, locks, SQLite and
 * counter service.
 *
 * The two kinds of cluster are managed with different tools, so the owner determines which tools
 * may rewrite the data and which ones are recommended in hints. It also decides whether the
 * node retries reads, limits how long `close` takes and hands over when its state machine stalls.
 */
export type DataOwner = "application" | "quorate";
