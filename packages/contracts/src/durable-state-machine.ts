// The port through which a node drives every state machine. A machine that keeps its state on disk
// implements it directly. The node fits a `StateMachine` to it by adding a snapshot store.

import type { Clock } from "./clock.ts";
import type { SnapshotPosition, SnapshotStore, StoredSnapshot } from "./snapshot-store.ts";
import type { CommittedCommand } from "./state-machine.ts";

/**
 * A state machine that makes its own state durable. Thesis 5.1 and 5.2.
 *
 * While `apply` or `install` is in progress, the node calls no method of the machine, but it
 * continues to use `snapshots`. While `persist` is in progress, the node calls only `query`.
 */
export type DurableStateMachine<Query, QueryResult, Result> = {
  /**
   * Applies the commands in order and returns one result for each command. An error stops the node.
   */
  apply(commands: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]>;
  /** Serves a query from the current state, without changing the state. */
  query(query: Query): QueryResult;
  /**
   * Makes the state at the time of this call durable, as the latest snapshot in `snapshots`. The
   * node then compacts its log. `position` identifies the last applied entry.
   *
   * Rejects with `QUORATE_SNAPSHOT_STALE` if a later snapshot was received in the meantime.
   */
  persist(position: SnapshotPosition): Promise<StoredSnapshot>;
  /**
   * The persisted state, presented as a snapshot store. `load` returns the persisted position,
   * `openLatest` streams the persisted state to a peer, and `create` receives the leader's state.
   *
   * Undefined for a machine that persists nothing. The node then keeps its whole log, and calls
   * neither `persist` nor `install`.
   *
   * - After `load` and `install`, the state contains no command after the persisted position,
   *   because the node applies those commands again. If `load` finds no snapshot, the state is
   *   empty.
   * - A received snapshot changes the state only through `install`. The node omits that call if its
   *   log has overtaken the snapshot. It receives no other snapshot until `install` has settled.
   * - The node calls `close` when no `apply` is in progress. `close` must end any `persist` or
   *   `install` that is still in progress.
   */
  readonly snapshots: SnapshotStore | undefined;
  /**
   * Replaces the state with the latest snapshot in `snapshots`. The node calls this method at a
   * start, and after it has received a snapshot from the leader.
   *
   * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is corrupted.
   */
  install(snapshot: StoredSnapshot): Promise<void>;
  /**
   * Turns off the node's copies, as for a `StateMachine`. The node then also calls `apply` and
   * `install` while `persist` is in progress, and these must not reach the persisted state.
   * Default false.
   */
  readonly zeroCopy?: boolean | undefined;
};

/** The place and the pace of a node's snapshots. */
export type SnapshotParts = {
  /** Undefined to keep no snapshots. The node loads and closes the store. */
  readonly store: SnapshotStore | undefined;
  /** Its `defer` lets other work run between two chunks. */
  readonly clock: Clock;
};
