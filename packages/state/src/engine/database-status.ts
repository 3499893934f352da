// The status of an `@quorate/sqlite` database, as reported in health checks and metrics.

/** The status of one node's copy of the database. */
export type DatabaseStatus = {
  /** The size of the committed database. */
  readonly sizeBytes: number;
  /** The size of the modified pages in the write-ahead log that are waiting to be checkpointed. */
  readonly walBytes: number;
  /**
   * A hash that matches on all nodes that have applied the same entries. It's included in
   * `stateHash`.
   */
  readonly hash: string;
  /** The number of checkpoints stored since startup. */
  readonly checkpoints: number;
  /** How long the most recent checkpoint took. */
  readonly lastCheckpointMs?: number | undefined;
  /** The number of corrupted pages repaired since startup. Omitted if there haven't been any. */
  readonly repairedPages?: number | undefined;
  /**
   * The transaction holding the write lock, and the node it came from. Only the leader reports
   * this.
   */
  readonly transaction?: { readonly nodeId: string; readonly openMs: number } | undefined;
  /** The number of writes waiting for the write lock on this node. Always 0 on a follower. */
  readonly waitingWrites: number;
  /** When `QUORATE_STANDBY` is set, the node that's running the application, if known. */
  readonly activeNodeId?: string | undefined;
};
