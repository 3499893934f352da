// The interface that applications implement to replicate their own state. See thesis 2.1, and
// chapter 5 for snapshots.

import type { EntryId } from "@quorate/core";

/** A committed command, as passed to the state machine. */
export type CommittedCommand = {
  readonly index: number;
  readonly term: number;
  readonly data: Uint8Array;
};

/**
 * The serialized state, as either a single byte array or a sequence of chunks. Chunk boundaries
 * aren't significant, and chunks may be empty.
 */
export type SnapshotContent = Uint8Array | Iterable<Uint8Array>;

/**
 * A deterministic state machine. Every node applies the same commands in the same order and must
 * end up in the same state. No other method is called while `apply` or `restore` is running.
 *
 * Return expected errors, such as "no such key", as results rather than throwing them. If `apply`
 * throws, the node stops, as will every other node that applies the same command. Do throw on an
 * unknown command, because it comes from a newer release and skipping it would lose a write. You
 * can throw a `QuorateError` to give the failure its own code and hint.
 *
 * The state machine is free to retain, modify or reuse any bytes that it receives or returns.
 * Results must be plain data or errors; anything else fails the call with
 * `QUORATE_STATE_INVALID/result`.
 *
 * @category Start here
 */
export type StateMachine<Query, QueryResult, Result> = {
  /**
   * Applies the commands in order and returns one result per command. The outcome must depend only
   * on the current state and the commands, so don't use the clock or random numbers.
   *
   * This method can be async, but it must not await a call to its own node, because queries are
   * blocked until it finishes. Individual results can't be promises or iterators.
   */
  apply(commands: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]>;
  /**
   * Answers a query from the current state, which it must not modify. Returning a promise or
   * iterator fails the query with `QUORATE_STATE_INVALID`.
   */
  query(query: Query): QueryResult;
  /**
   * Serializes the entire current state. Nodes that have applied the same commands must produce
   * identical bytes, because the leader compares them and reports `QUORATE_SNAPSHOTS_DIFFER` if
   * they don't match.
   *
   * The node copies all of the chunks before applying the next command, and is blocked while it
   * does so.
   */
  snapshot(): SnapshotContent;
  /**
   * Replaces the entire state with a snapshot. `last` is the last entry that the snapshot includes.
   * Should reject if the data isn't a valid snapshot.
   *
   * If the node has a snapshot store, this is called on every startup. The first time, it receives
   * the output of the state machine's own `snapshot` method, with `last.index` set to 0.
   *
   * Chunk boundaries may differ from the ones that `snapshot` produced, and an empty snapshot
   * arrives as one empty chunk. To read a small state in one go, pass the chunks to `json`, `text`
   * or `buffer` from `node:stream/consumers`.
   */
  restore(chunks: AsyncIterable<Uint8Array>, last: EntryId): Promise<void>;
  /**
   * Disables the node's defensive copying, and passes commands to `apply` in batches instead of one
   * at a time. Use this if your state is large, or to persist many commands with a single disk
   * write. Defaults to false.
   *
   * You must then follow these rules, or the nodes will silently diverge:
   *
   * - `apply` runs commands sequentially, and its behaviour doesn't depend on how they're batched.
   * - Neither the state machine nor its callers modify a command, query, result or chunk after
   *   handing it over. Byte arrays may be views into a larger buffer.
   * - The chunks from `snapshot` reflect the state at the time it was called, even though the node
   *   calls `apply` between chunks. This requires a persistent or copy-on-write data structure.
   * - `restore` reads all of the chunks, and doesn't depend on where they're split.
   *
   * The node reads one snapshot at a time, and may do so while an async `apply` is running. If it
   * stops early, it calls `return` on the iterator, always before any call to `restore`.
   */
  readonly zeroCopy?: boolean | undefined;
};
