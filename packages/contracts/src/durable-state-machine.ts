// The port through which a node drives every state machine. The machine may keep its state on disk
// and apply asynchronously. A `StateMachine` reaches the node through an adapter onto this port.

import type { SnapshotPosition, SnapshotStore, StoredSnapshot } from "./snapshot-store.ts";
import type { CommittedCommand } from "./state-machine.ts";

/**
 * A state machine that decides how its state becomes durable. Thesis 5.1 and 5.2.
 *
 * A node calls none of these methods while `apply` or `install` is in progress, but it continues to
 * use `snapshots`. While `persist` is in progress, it calls every method except `persist`.
 */
export type DurableStateMachine<Query, Answer, Result> = {
  /** Applies a batch in order and returns one result for each command. An error stops the node. */
  apply(batch: readonly CommittedCommand[]): readonly Result[] | Promise<readonly Result[]>;
  /** Answers from the current state without changing it. */
  query(query: Query): Answer;
  /**
   * Makes the state at the time of this call durable, as the latest snapshot of `snapshots`. The
   * node then compacts its log. `position` is the last applied entry.
   *
   * Rejects with `QUORATE_SNAPSHOT_STALE` if a later snapshot was received meanwhile.
   */
  persist(position: SnapshotPosition): Promise<StoredSnapshot>;
  /**
   * `load` returns the persisted position, `openLatest` streams that state to a peer, and `create`
   * receives the state of the leader. Undefined for a machine that keeps nothing: the node then
   * keeps its whole log, and calls neither `persist` nor `install`.
   *
   * - After `load` and `install`, the state has nothing that was applied after that position. If
   *   `load` finds no snapshot, the state is empty.
   * - A received snapshot changes the state only by `install`. The node omits that call if its log
   *   has overtaken the snapshot, and receives no other snapshot until the call has ended.
   * - The node calls `close` after a running `apply`. It must end `persist` and `install`.
   */
  readonly snapshots: SnapshotStore | undefined;
  /**
   * Switches to the latest snapshot of `snapshots`: at a start, and after it was received. Rejects
   * with `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is damaged.
   */
  install(snapshot: StoredSnapshot): Promise<void>;
};
