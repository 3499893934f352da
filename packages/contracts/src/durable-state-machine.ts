// The interface that a node uses to drive its state machine. State machines that keep their state
// on disk implement it directly. For a plain `StateMachine`, the node provides it by adding a
// snapshot store.

import type { Clock } from "./clock.ts";
import type { SnapshotPosition, SnapshotStore, StoredSnapshot } from "./snapshot-store.ts";
import type { CommittedCommand } from "./state-machine.ts";

/**
 * A state machine that persists its own state (thesis 5.1 and 5.2).
 *
 * While `apply` or `install` is running, the node doesn't call any other state machine method,
 * although it continues to use `snapshots`. While `persist` is running, it only calls `query`.
 */
export type DurableStateMachine<Query, QueryResult, Result> = {
  /**
   * Applies the commands in order and returns one result per command. Throwing an error stops the
   * node.
   */
  apply(commands: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]>;
  /** Answers a query from the current state. Must not modify the state. */
  query(query: Query): QueryResult;
  /**
   * Persists the state as of this call and makes it the latest snapshot in `snapshots`, so that the
   * node can compact its log. `position` identifies the last applied entry.
   *
   * Rejects with `QUORATE_SNAPSHOT_STALE` if a newer snapshot was received in the meantime.
   */
  persist(position: SnapshotPosition): Promise<StoredSnapshot>;
  /**
   * Exposes the persisted state as a snapshot store: `load` returns the persisted position,
   * `openLatest` streams the state to a peer, and `create` receives the leader's state.
   *
   * Use undefined if the state machine doesn't persist anything. The node then keeps its entire log
   * and never calls `persist` or `install`.
   *
   * - After `load` or `install`, the state must not include any commands beyond the persisted
   *   position, because the node will apply them again. If `load` doesn't find a snapshot, the
   *   state must be empty.
   * - A received snapshot must not affect the state until `install` is called. The node skips that
   *   call if its log has already moved past the snapshot, and doesn't receive another snapshot
   *   until `install` has settled.
   * - The node never calls `close` during `apply`. `close` must stop any `persist` or `install`
   *   that's still running.
   */
  readonly snapshots: SnapshotStore | undefined;
  /**
   * Replaces the state with the latest snapshot in `snapshots`. Called at startup and after
   * receiving a snapshot from the leader.
   *
   * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is corrupted.
   */
  install(snapshot: StoredSnapshot): Promise<void>;
  /**
   * Disables the node's defensive copying, like `StateMachine.zeroCopy`. The node may then call
   * `apply` and `install` while `persist` is running, and their changes must not leak into the
   * state being persisted. Defaults to false.
   */
  readonly zeroCopy?: boolean | undefined;
};

/** Determines where a node's snapshots are stored and how their writes are paced. */
export type SnapshotParts = {
  /**
   * Where to keep snapshots, or undefined to disable them. The node takes care of loading and
   * closing the store.
   */
  readonly store: SnapshotStore | undefined;
  /** Used to yield to the event loop between chunks, so that other work can run. */
  readonly clock: Clock;
};
