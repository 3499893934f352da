// The port through which a node drives every state machine. The machine may keep its state on disk
// and apply asynchronously. A `StateMachine` reaches the node through an adapter onto this port.

import type { SnapshotPosition, SnapshotStore, StoredSnapshot } from "./snapshot-store.ts";
import type { CommittedCommand } from "./state-machine.ts";

/**
 * A state machine that decides how its state becomes durable. Thesis 5.1 and 5.2.
 *
 * A node calls no method while `apply` or `install` is in progress. It continues to call `apply`
 * and `query` while `persist` is in progress.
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
   */
  readonly snapshots: SnapshotStore | undefined;
  /**
   * Switches to the latest snapshot of `snapshots`: at a start, and after it was received. Rejects
   * with `QUORATE_SNAPSHOT_CORRUPT` if the snapshot is damaged.
   */
  install(snapshot: StoredSnapshot): Promise<void>;
};
