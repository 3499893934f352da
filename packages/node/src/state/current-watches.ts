// Terminates watches when their node may have missed writes. Every watch goes through this file,
// including those opened by remote clients.
//
// While a node has open watches, it periodically performs an empty linearizable read (thesis 6.4),
// called a *confirmation*. The read only succeeds if the leader has a majority and this node has
// applied every committed entry, so this one check detects a node that's partitioned, removed,
// failed or stuck behind the leader.
//
// Checking the node's status wouldn't be enough, because a follower that can't finish installing a
// snapshot still receives heartbeats.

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
 * How long confirmations may keep failing before a watch is terminated, in milliseconds. With 0,
 * the first failure ends the watch.
 */
export type WatchTimeouts = {
  /** Applies until the first successful confirmation. */
  readonly startMs: number;
  /**
   * Applies after the first successful confirmation. Defaults to 4,000, which is long enough to
   * ride out an election.
   */
  readonly outageMs?: number | undefined;
};

type OpenWatch = {
  readonly call: Call;
  readonly watcher: Watcher;
  readonly patience: WatchTimeouts;
  readonly addedAtMs: number;
  /** Stops re-running the query. Undefined until the first successful confirmation. */
  stop: (() => void) | undefined;
};

/**
 * The interval between confirmations. A much shorter interval would prevent the leader from going
 * idle.
 */
const PAUSE_MS = 2000;
const RETRY_PAUSE_MS = 100;
const DEFAULT_OUTAGE_MS = 4000;

/** Tracks the watches on one node's state, so that they can share confirmations. */
export class CurrentWatches {
  readonly #parts: CurrentWatchesParts;
  readonly #open = new Set<OpenWatch>();
  /**
   * Watches waiting for their first confirmation, which only counts if it started after the watch
   * was added.
   */
  readonly #starting = new Set<OpenWatch>();
  /** When the first confirmation in the current run of failures started. */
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
   * Starts a watch and returns a function that stops it. The watcher is never called synchronously.
   *
   * The first result reflects every write acknowledged before this call, so it's never older than a
   * result previously received from another node.
   *
   * The watch fails with `QUORATE_STALE_TOO_OLD` if confirmations keep failing for longer than
   * `patience` allows. It also fails if its query throws, or with the error that stopped the node.
   */
  add(call: Call, watcher: Watcher, patience: WatchTimeouts): () => void {
    const addedAtMs = this.#parts.clock.now();
    const watch: OpenWatch = { call, watcher, patience, addedAtMs, stop: undefined };
    this.#open.add(watch);
    this.#starting.add(watch);
    void this.#confirm();
    return () => this.#end(watch);
  }

  /** Terminates every open watch with the given error. */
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
    // The state machine only sees entries that contain a command, so its index can be lower than
    // the confirmed index.
    const onResult = (result: unknown, index: number): void =>
      watch.watcher.onResult(result, Math.max(index, confirmedIndex));
    try {
      const { isEncoded } = watch.watcher;
      watch.stop = this.#parts.machine.watch(watch.call, { isEncoded, onResult, onError });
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
    // Scale the default with the cluster's timeouts, since longer timeouts mean slower elections.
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
    message: `the watch ended because node "${id}" may have missed writes: ${messageOf(cause)}`,
    hint:
      "restart the watch on this node or another one; if the problem persists, check that this " +
      "node is a cluster member and can reach a majority",
    details: { causeCode: isQuorateError(cause) ? cause.code : "QUORATE_INTERNAL" },
    cause,
  });
}
