// The port between the layer for calls and the data that calls change. Only the leader runs calls.
// The log carries their effects, and every other member copies those bytes.

/** The facts that the layer gives to a call or a query. */
export type EngineContext = {
  /** For a call, the first unused revision. For a query, the last committed revision. */
  readonly revision: number;
  /** The wall clock of this member, in ms since 1970. It can go backwards. */
  readonly now: number;
  /** The time for which the cluster has had a leader, in whole ms. Never faster than real time. */
  readonly elapsedMs: number;
  /** Present for the calls of a cluster without disks. */
  readonly isEphemeral?: true;
};

/** The end of a call on the leader. The layer holds it until the effects are committed. */
export type EngineRun = {
  /** The encoded answer or refusal. The layer may keep these bytes, so they must not change. */
  readonly outcome: Uint8Array;
  /** How many revisions the call has used: 0 if it wrote nothing. */
  readonly revisions: number;
  /** True for a refusal that a leader of another release may not repeat. */
  readonly dependsOnRelease?: boolean;
};

/**
 * Data with two levels: the committed state, and pending writes on top of it. Only the leader has
 * pending writes. Queries, `hash` and snapshots never show them.
 */
export type Engine<Query = never, Answer = unknown> = {
  /** Runs a call on top of all pending writes. Every failure of the call is an outcome. */
  run(request: Uint8Array, context: EngineContext): EngineRun;
  /** The earliest `elapsedMs` at which `runDue` has work, pending writes included; or Infinity. */
  readonly nextDueMs: number;
  /** Does a limited part of the work that is due. Returns how many revisions it has used. */
  runDue(context: EngineContext): number;
  /**
   * Runs before the first call of a cluster that was restored at the time `restoredAt`, in ms since
   * 1970. Returns how many revisions it has used. If it throws, the cluster refuses writes.
   */
  runRestore(restoredAt: number, context: EngineContext): number;
  /** The size of the effects since the last `seal`. */
  readonly unsealedBytes: number;
  /** Returns the effects since the last `seal`; empty without any. They stay pending. */
  seal(): Uint8Array;
  /** Commits the oldest sealed effects, even if they are empty. */
  confirm(): void;
  /** Drops all pending writes. Also works after a time limit has ended `run` at any point. */
  undo(): void;
  /** Commits effects that are not pending here. There are no pending writes during this call. */
  apply(effects: Uint8Array): void | Promise<void>;
  /** Answers a query from the committed state. */
  read(query: Query, context: EngineContext): Answer;
  /**
   * Returns the committed state at the time of this call. The pieces are made on demand, while the
   * state changes. Members with equal states return equal pieces.
   */
  snapshot(): Iterable<Uint8Array>;
  /** Replaces the state with the pieces of a snapshot, which keep their boundaries. */
  restore(pieces: AsyncIterable<Uint8Array>): Promise<void>;
  /** 16 hexadecimal digits that are equal on members with equal committed states. */
  readonly hash: string;
};
