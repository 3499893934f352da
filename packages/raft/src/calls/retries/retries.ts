// Lets calls that use `forward` survive a leader change. When an attempt is rejected without any
// effect, the call is held until there's a leader again and then retried. An attempt with an
// unknown outcome is never retried, because that could apply a command twice.

import { busy } from "../../errors.ts";
import type { Loop } from "../../loop/loop.ts";
import type { Waiting } from "../../callers/waiting.ts";
import type { ProposalOrder } from "./proposal-order.ts";
import { type CallObserver, isSafeToRetry, type NewCall, RetriedCall } from "./retried-call.ts";

/** How long to wait before trying the same leader again, in case it has cancelled its transfer. */
const SAME_LEADER_PAUSE_MS = 25;
/** These match the limits on forwarded proposals, so that all held calls can be sent at once. */
const MAX_HELD = 10_000;
const MAX_HELD_BYTES = 8 * 2 ** 20;

type Host = {
  /** Returns false if waiting is pointless, because the node knows why it can't have a leader. */
  readonly expectsLeader: () => boolean;
  /** Omitted for reads, which can run in any order. */
  readonly order?: ProposalOrder;
};

export class Retries<T> {
  readonly #loop: Loop;
  readonly #host: Host;
  readonly #observer: CallObserver<T> = {
    onResolved: (call) => this.#host.order?.onEnded(call, { mayHaveRun: true }),
    onRejected: (call, error) => this.#onRejected(call, error),
  };
  /** Calls that are waiting for their next attempt. */
  #held: RetriedCall<T>[] = [];
  #heldBytes = 0;
  #lastSequence = 0;
  #isStopped = false;

  constructor(loop: Loop, host: Host) {
    this.#loop = loop;
    this.#host = host;
  }

  /** The number of held calls. This doesn't include calls with an attempt in progress. */
  get size(): number {
    return this.#held.length;
  }

  /** Starts a call, or queues it behind the ones that are already being held. */
  start(newCall: NewCall<T>): Waiting<T> {
    this.#lastSequence += 1;
    const nowMs = this.#loop.clock.now();
    const call = new RetriedCall(newCall, this.#lastSequence, nowMs, this.#observer);
    const mustWait = this.size > 0 || this.#host.order?.awaitsFormerLeader() === true;
    if (!mustWait) this.#attempt(call);
    else if (this.size < MAX_HELD && this.#heldBytes < MAX_HELD_BYTES) this.#hold(call);
    else call.reject(busy("calls that are waiting for a leader"));
    return call;
  }

  /** Retries any held calls that are ready, oldest first. */
  tick(nowMs: number): void {
    if (this.size === 0) return;
    const held = this.#held.filter(({ isSettled }) => !isSettled);
    held.sort((one, other) => one.sequence - other.sequence);
    if (this.#wouldReorder(held)) {
      for (const call of held) if (nowMs >= call.retryUntilMs) call.giveUp();
      this.#keep(held.filter(({ isSettled }) => !isSettled));
      return;
    }
    // A call that has run out of time makes one last attempt, so that it fails with an up-to-date
    // error.
    const dueCount = held.findLastIndex(({ retryUntilMs }) => nowMs >= retryUntilMs) + 1;
    const count = this.#isReady(held, nowMs) ? held.length : dueCount;
    this.#keep(held.slice(count));
    const lastAhead = this.#host.order?.lastThatMayRun() ?? 0;
    for (const call of held.slice(0, count)) {
      if (call.sequence < lastAhead) call.giveUp();
      else this.#attempt(call);
    }
  }

  /** Rejects the held calls, and stops retrying the others. */
  rejectAll(error: () => Error): void {
    this.#isStopped = true;
    for (const call of this.#held.splice(0)) call.reject(error());
  }

  /** Returns true if the held calls have to wait for the outcome of attempts in progress. */
  #wouldReorder([oldest]: readonly RetriedCall<T>[]): boolean {
    const { order } = this.#host;
    if (order === undefined || oldest === undefined) return false;
    return order.awaitsFormerLeader() || order.awaitsLaterThan(oldest.sequence);
  }

  #isReady(held: readonly RetriedCall<T>[], nowMs: number): boolean {
    const { leaderId, term } = this.#loop.raft;
    const [oldest] = held;
    if (oldest === undefined || !this.#host.expectsLeader()) return true;
    if (leaderId === undefined) return false;
    const { attempted, rejection } = oldest;
    const isSameLeader = attempted?.term === term && attempted.leaderId === leaderId;
    return !isSameLeader || nowMs >= (rejection?.atMs ?? 0) + SAME_LEADER_PAUSE_MS;
  }

  #attempt(call: RetriedCall<T>): void {
    const { term, leaderId } = this.#loop.raft;
    this.#host.order?.onAttempt(call);
    call.attempt({ term, leaderId });
  }

  #onRejected(call: RetriedCall<T>, error: unknown): boolean {
    const isSafe = isSafeToRetry(error);
    this.#host.order?.onEnded(call, { mayHaveRun: !isSafe });
    if (!isSafe || this.#isStopped) return false;
    const nowMs = this.#loop.clock.now();
    if (nowMs >= call.retryUntilMs || !this.#host.expectsLeader()) return false;
    call.rejection = { error, atMs: nowMs };
    this.#hold(call);
    return true;
  }

  #keep(calls: RetriedCall<T>[]): void {
    this.#held = calls;
    this.#heldBytes = calls.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  }

  #hold(call: RetriedCall<T>): void {
    this.#held.push(call);
    this.#heldBytes += call.sizeBytes;
    this.#loop.scheduleTurn();
  }
}
