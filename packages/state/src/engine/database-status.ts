// The status of the database of `@quorate/sqlite`, as health and metrics report it.

/** One node's copy of the database. */
export type DatabaseStatus = {
  /** The size of the committed database. */
  readonly sizeBytes: number;
  /** The changed pages that wait in the write-ahead log for a checkpoint. */
  readonly walBytes: number;
  /** Equal on nodes that have applied the same entries. `stateHash` includes it. */
  readonly hash: string;
  /** The checkpoints that were stored since the start. */
  readonly checkpoints: number;
  /** The duration of the last of those checkpoints. */
  readonly lastCheckpointMs?: number | undefined;
  /** The corrupted pages that were repaired since the start. Absent if there were none. */
  readonly repairedPages?: number | undefined;
  /** Only from the leader: the transaction that has the write lock, and its node. */
  readonly transaction?: { readonly nodeId: string; readonly openMs: number } | undefined;
  /** The writes that wait on this node for the write lock. Always 0 on a follower. */
  readonly waitingWrites: number;
  /** With `QUORATE_STANDBY`: the node that runs the program, if this node knows of one. */
  readonly activeNodeId?: string | undefined;
};
