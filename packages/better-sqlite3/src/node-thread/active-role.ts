// The active node's side of standby mode (see standby.ts for the rules). It keeps leadership on
// this node, and stops the application's calls once another instance may have started.

import type { QuorateError } from "@quorate/contracts";
import { copyError, sleep } from "@quorate/contracts/internal";
import type { Database } from "@quorate/sqlite";
import { rejection } from "../failures.ts";

type Parts = {
  readonly database: Database;
  /** The fence must already name this process, with this token. */
  readonly token: number;
  readonly isBusy: () => boolean;
  readonly onLost: (reason: string) => void;
};

const POLL_MS = 200;
/** Long enough to outlast an election, but shorter than the standbys' timeout (see vacancy.ts). */
const LEADERLESS_MS = 5000;
/**
 * A node with a full or stalled disk still answers heartbeats, so it has to notice by itself that
 * it can't serve the application.
 */
export const BEHIND_MS = 10_000;
export const IS_BEHIND: string =
  `it hasn't been able to catch up with the leader for ${BEHIND_MS} ms. Hint: check whether its ` +
  "disk is full or has stopped responding";
/** A poll that takes this long means that a statement has been blocking the thread. */
const BLOCKED_MS = 1000;
/**
 * Limits how often we take leadership back. A leader with a slow disk hands leadership away, so
 * retrying immediately would make it flap.
 */
const TRANSFER_EVERY_MS = 60_000;

export class ActiveRole {
  readonly #parts: Parts;
  #hasEnded = false;
  #leaderlessMs = 0;
  /** How long it's been since this node last caught up with the leader. */
  #behindMs = 0;
  #isCatchingUp = false;
  #nextTransferMs = -Infinity;

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.database.router.link.fencingToken = parts.token;
    void this.#watch();
  }

  /** Runs an application call, or rejects with `QUORATE_LOCK_LOST` if the role has ended. */
  async guard<Result>(call: () => Promise<Result>): Promise<Result> {
    if (this.#hasEnded || this.#isReplaced) throw notActive();
    const result = await call();
    // If this instance was replaced during the call, a read may have seen its successor's writes.
    // Those mustn't be mixed with this instance's cached data.
    if (this.#isReplaced) throw copyError(notActive(), { outcome: "unknown" });
    return result;
  }

  /** Ends the role without calling `onLost`, because the node is already shutting down. */
  end(): void {
    this.#hasEnded = true;
  }

  get #isReplaced(): boolean {
    const { fence } = this.#parts.database.engine.summary.catalog;
    return (fence?.token ?? 0) > this.#parts.token;
  }

  async #watch(): Promise<void> {
    const { router, signal } = this.#parts.database;
    let reason: string | undefined;
    while (reason === undefined) {
      this.#keepLeadership();
      void this.#catchUp();
      const startMs = router.clock.now();
      await sleep(router.clock, POLL_MS);
      if (this.#hasEnded || signal.aborted) return;
      // After a long statement, the Raft status is out of date and doesn't show a leader.
      if (router.clock.now() - startMs < BLOCKED_MS) this.#countTime();
      reason = this.#reasonToStepDown();
    }
    this.#hasEnded = true;
    this.#parts.onLost(reason);
  }

  async #catchUp(): Promise<void> {
    if (this.#isCatchingUp) return;
    this.#isCatchingUp = true;
    try {
      await this.#parts.database.node.catchUp({});
      this.#behindMs = 0;
    } catch {
      // The node is still behind, so let `#behindMs` keep growing.
    }
    this.#isCatchingUp = false;
  }

  #countTime(): void {
    const { node, router } = this.#parts.database;
    const { leaderId } = node.raft.currentStatus();
    this.#leaderlessMs = leaderId === undefined ? this.#leaderlessMs + POLL_MS : 0;
    // It's normal to fall behind while applying a large transaction.
    if (router.clock.now() >= router.link.busyUntilMs) this.#behindMs += POLL_MS;
  }

  #reasonToStepDown(): string | undefined {
    if (this.#isReplaced) return "another node has taken over";
    if (this.#leaderlessMs > LEADERLESS_MS) {
      return `it hasn't been able to reach a leader for ${LEADERLESS_MS} ms`;
    }
    return this.#behindMs > BEHIND_MS ? IS_BEHIND : undefined;
  }

  /** On a follower, every statement in a transaction would need a round trip to the leader. */
  #keepLeadership(): void {
    const { node, router } = this.#parts.database;
    const { leaderId = node.id, isDiskLow } = node.raft.currentStatus();
    if (leaderId === node.id || router.clock.now() < this.#nextTransferMs) return;
    // A leader with a full disk would block writes for the whole cluster.
    if (isDiskLow) return;
    // Changing the leader would roll back a transaction, or discard a long statement's work.
    if (this.#parts.isBusy()) return;
    this.#nextTransferMs = router.clock.now() + TRANSFER_EVERY_MS;
    // A failed transfer is harmless, because the application still works on a follower.
    node.raft.transferLeadership(node.id, { forward: true }).catch(() => {});
  }
}

export function notActive(): QuorateError {
  const message = "this isn't the cluster's active application instance";
  return rejection("QUORATE_LOCK_LOST", message, "restart it so that it waits as a standby");
}
