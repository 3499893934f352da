// Ends the watches of a node that may have missed writes. All watches go through this file,
// including the watches of remote clients.
//
// While a node has watches, it repeats a linearizable read of nothing (thesis 6.4). That read
// succeeds only if the leader has a majority and this node has applied all committed entries. So
// one check covers a node that is cut off, removed, failed, or stuck behind its leader.
//
// The status would not be sufficient: a follower that cannot finish a snapshot still receives
// heartbeats.

import { type Clock, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import type { RaftNode } from "@quorate/raft";
import { withRemoval } from "@quorate/raft/internal";
import type { Call } from "@quorate/state";
import type { Watcher } from "@quorate/state/internal";
import { emptyQuery } from "@quorate/state/protocol";
import type { ReplicatedState } from "./replicated-state.ts";

export type CurrentWatchesParts = {
  readonly raft: Pick<RaftNode<Call, unknown, unknown>, "query" | "currentStatus">;
  readonly machine: Pick<ReplicatedState, "watch">;
  readonly clock: Clock;
};

/**
 * The milliseconds for which confirmations may fail before a watch ends. With 0, the first failure
 * ends the watch.
 */
export type WatchPatience = {
  /** The limit before the first confirmation. */
  readonly startMs: number;
  /** The limit after the first confirmation. Default 4,000, which outlasts an election. */
  readonly outageMs?: number | undefined;
};

type OpenWatch = {
  readonly call: Call;
  readonly watcher: Watcher;
  readonly patience: WatchPatience;
  readonly addedAtMs: number;
  /** Ends the runs of the query. Undefined until the first confirmation. */
  stop: (() => void) | undefined;
};

/** The pause between confirmations. A much shorter pause would keep the leader from being idle. */
const PAUSE_MS = 2000;
const RETRY_PAUSE_MS = 100;
const DEFAULT_OUTAGE_MS = 4000;

/** Watches on the state of one node. They share their confirmations. */
export class CurrentWatches {
  readonly #parts: CurrentWatchesParts;
  readonly #open = new Set<OpenWatch>();
  /** The watches that wait for their first confirmation, which must begin after they were added. */
  readonly #starting = new Set<OpenWatch>();
  /** The start of the first confirmation that has failed since the last success. */
  #failingSinceMs: number | undefined;
  #isConfirming = false;
  #cancelPause: (() => void) | undefined;

  constructor(parts: CurrentWatchesParts) {
    this.#parts = parts;
  }

  get size(): number {
    return this.#open.size;
  }

  /**
   * Starts a watch, and returns the function that ends it. The watcher is never called
   * synchronously.
   *
   * The first result includes every write that was acknowledged before this call. So it is not
   * older than any earlier result of another node.
   *
   * The watch ends with `QUORATE_STALE_TOO_OLD` when its patience is used up. It also ends with the
   * error of its query, or with the error that stopped the node.
   */
  add(call: Call, watcher: Watcher, patience: WatchPatience): () => void {
    const addedAtMs = this.#parts.clock.now();
    const watch: OpenWatch = { call, watcher, patience, addedAtMs, stop: undefined };
    this.#open.add(watch);
    this.#starting.add(watch);
    void this.#confirm();
    return () => this.#end(watch);
  }

  /** Ends all open watches with an error. */
  failAll(error: unknown): void {
    for (const watch of this.#open) this.#fail(watch, error);
  }

  async #confirm(): Promise<void> {
    if (this.#isConfirming) return;
    this.#isConfirming = true;
    this.#cancelPause?.();
    const { raft, clock } = this.#parts;
    const starting = [...this.#starting];
    const startedAtMs = clock.now();
    const timeoutMs = Math.max(DEFAULT_OUTAGE_MS, raft.currentStatus().contactTimeoutMs);
    const options = { consistency: "linearizable", forward: true, timeoutMs } as const;
    await raft.query(emptyQuery, options).then(
      ({ index }) => this.#onConfirmed(starting, index),
      (error: unknown) => this.#onUnconfirmed(error, startedAtMs),
    );
    this.#isConfirming = false;
    this.#planNextConfirmation();
  }

  #planNextConfirmation(): void {
    if (this.#open.size === 0) return;
    const isFailing = this.#failingSinceMs !== undefined;
    if (!isFailing && this.#starting.size > 0) {
      void this.#confirm();
      return;
    }
    const { clock } = this.#parts;
    const pauseMs = isFailing ? RETRY_PAUSE_MS : PAUSE_MS;
    this.#cancelPause = clock.schedule(clock.now() + pauseMs, () => void this.#confirm());
  }

  #onConfirmed(starting: readonly OpenWatch[], confirmedIndex: number): void {
    this.#failingSinceMs = undefined;
    for (const watch of starting) {
      if (this.#starting.delete(watch)) this.#start(watch, confirmedIndex);
    }
  }

  #start(watch: OpenWatch, confirmedIndex: number): void {
    const onError = (error: unknown): void => this.#fail(watch, error);
    // The state's index may be lower than the confirmed index, because the state does not see
    // entries without a command.
    const onResult = (result: unknown, index: number): void =>
      watch.watcher.onResult(result, Math.max(index, confirmedIndex));
    try {
      watch.stop = this.#parts.machine.watch(watch.call, { onResult, onError });
    } catch (error) {
      onError(error);
    }
  }

  #onUnconfirmed(cause: unknown, startedAtMs: number): void {
    const { raft, clock } = this.#parts;
    const { id, state, contactTimeoutMs } = raft.currentStatus();
    if (state !== "running") {
      this.failAll(cause);
      return;
    }
    this.#failingSinceMs ??= startedAtMs;
    // An election takes longer in a cluster with long timeouts.
    const defaultOutageMs = Math.max(DEFAULT_OUTAGE_MS, 2 * contactTimeoutMs);
    const error = withRemoval(notCurrent(id, cause), this.#parts.raft);
    for (const watch of this.#open) {
      const { startMs, outageMs = defaultOutageMs } = watch.patience;
      const endsAtMs =
        watch.stop === undefined ? watch.addedAtMs + startMs : this.#failingSinceMs + outageMs;
      if (clock.now() >= endsAtMs) this.#fail(watch, error);
    }
  }

  #fail(watch: OpenWatch, error: unknown): void {
    if (!this.#open.has(watch)) return;
    this.#end(watch);
    watch.watcher.onError(error);
  }

  #end(watch: OpenWatch): void {
    this.#open.delete(watch);
    this.#starting.delete(watch);
    watch.stop?.();
    if (this.#open.size > 0) return;
    this.#cancelPause?.();
    this.#failingSinceMs = undefined;
  }
}

function notCurrent(id: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_STALE_TOO_OLD",
    message: `the watch has ended, because ${id} may have missed writes: ${messageOf(cause)}`,
    hint:
      "watch again, here or at another node; if this lasts, check that this node belongs to " +
      "the cluster and reaches a majority",
    details: { causeCode: isQuorateError(cause) ? cause.code : "QUORATE_INTERNAL" },
    cause,
  });
}
