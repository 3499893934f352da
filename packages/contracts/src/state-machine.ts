// The port that users implement to replicate their own state. Thesis 2.1, and chapter 5 for
// snapshots.

import type { EntryId } from "@quorate/core";

/** A committed command, as passed to the state machine. */
export type CommittedCommand = {
  readonly index: number;
  readonly term: number;
  readonly data: Uint8Array;
};

/**
 * A serialised state: one array of bytes, or chunks that are produced on demand. The boundaries
 * between chunks have no meaning, and chunks may be empty.
 */
export type SnapshotContent = Uint8Array | Iterable<Uint8Array>;

/**
 * A deterministic state machine. Every node applies the same commands in the same order, and must
 * arrive at the same state. No method is called while `apply` or `restore` is in progress.
 *
 * Return expected errors, such as "no such key", as results. If `apply` throws, the node stops, and
 * so does every other node that applies the command. Throw a `QuorateError` to give that failure
 * its own code and remedy.
 */
export type StateMachine<Query, QueryResult, Result> = {
  /**
   * Applies the commands in order and returns one result for each command. It may depend only on
   * the state and the commands: not on a clock or random numbers. If it returns a promise, queries
   * wait for that promise.
   */
  apply(commands: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]>;
  /** Serves a query from the current state, without changing the state. */
  query(query: Query): QueryResult;
  /**
   * Returns the complete current state. Nodes that have applied the same commands must return
   * equal bytes.
   *
   * Returning one array is simplest, but blocks the node until the array is complete. For a large
   * state, return chunks, for example from a generator. The node then calls `apply` and `query`
   * between two chunks. The chunks must still describe the state at the time of this call, so use
   * persistent or copy-on-write data structures.
   *
   * A node reads one snapshot at a time, even while an asynchronous `apply` is in progress. If it
   * stops early, it calls `return` on the iterator, at the latest before `restore`.
   */
  snapshot(): SnapshotContent;
  /**
   * Replaces the whole state with a snapshot, whose last entry is `last`. Rejects if the bytes are
   * not a valid snapshot.
   *
   * The chunks may have other boundaries than the chunks of `snapshot`. To read a small state at
   * once, pass them to `json`, `text` or `buffer` of `node:stream/consumers`.
   */
  restore(chunks: AsyncIterable<Uint8Array>, last: EntryId): Promise<void>;
};
