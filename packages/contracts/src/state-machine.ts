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
 * A serialised state: one array of bytes, or its chunks. The boundaries between chunks have no
 * meaning, and chunks may be empty.
 */
export type SnapshotContent = Uint8Array | Iterable<Uint8Array>;

/**
 * A deterministic state machine. Every node applies the same commands in the same order, and must
 * arrive at the same state. No method is called while `apply` or `restore` is in progress.
 *
 * Return expected errors, such as "no such key", as results. If `apply` throws, the node stops, and
 * so does every other node that applies the command. Throw a `QuorateError` to give that failure
 * its own code and remedy.
 *
 * The machine may keep, change and reuse all bytes that it receives or returns. Results must be
 * plain data or errors. Any other result fails its call with `QUORATE_STATE_INVALID/result`.
 */
export type StateMachine<Query, QueryResult, Result> = {
  /**
   * Applies the commands in order and returns one result for each command. It may depend only on
   * the state and the commands: not on a clock or random numbers. If it returns a promise, queries
   * wait for that promise, so it must not await a call of its own node. A single result must not be
   * a promise or an iterator.
   */
  apply(commands: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]>;
  /**
   * Serves a query from the current state, without changing the state. A result that is a promise
   * or an iterator is rejected with `QUORATE_STATE_INVALID`.
   */
  query(query: Query): QueryResult;
  /**
   * Returns the complete current state. Nodes that have applied the same commands must return
   * equal bytes. The leader compares them, and reports `QUORATE_SNAPSHOTS_DIFFER`.
   *
   * The node copies all chunks before it applies the next command, and is blocked meanwhile.
   */
  snapshot(): SnapshotContent;
  /**
   * Replaces the whole state with a snapshot, whose last entry is `last`. Rejects if the bytes are
   * not a valid snapshot.
   *
   * A node with a snapshot store calls it at every start. At the first start, the chunks are the
   * machine's own `snapshot`, and `last.index` is 0.
   *
   * The chunks may have other boundaries than the chunks of `snapshot`. To read a small state at
   * once, pass them to `json`, `text` or `buffer` of `node:stream/consumers`.
   */
  restore(chunks: AsyncIterable<Uint8Array>, last: EntryId): Promise<void>;
  /**
   * Turns off the node's copies, and passes many commands to each `apply` instead of one. It is for
   * a large state, or for one disk write for many commands. Default false.
   *
   * If the program then breaks one of these rules, the nodes diverge without an error:
   *
   * - `apply` runs one command after the other, wherever the batches are cut.
   * - Neither the machine nor a caller changes a command, a query, a result or a chunk after it was
   *   passed on. Bytes may be a view of a larger buffer.
   * - The chunks of `snapshot` describe the state at the time of its call, although the node calls
   *   `apply` between two chunks. That needs a persistent or copy-on-write data structure.
   * - `restore` reads all chunks, wherever they are cut.
   *
   * A node reads one snapshot at a time, even while an asynchronous `apply` is in progress. If it
   * stops early, it calls `return` on the iterator, at the latest before `restore`.
   */
  readonly zeroCopy?: boolean | undefined;
};
