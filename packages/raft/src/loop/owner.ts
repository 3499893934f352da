/**
 * Who defines the commands in a cluster's log. It's `"application"` if you start a `RaftNode` with
 * your own state machine, and `"quorate"` for Quorate's tables, locks, SQLite and counter service.
 *
 * The two are operated with different tools, so the owner decides which tools may rewrite the data
 * and which ones a hint recommends.
 */
export type DataOwner = "application" | "quorate";
