// Keeps a write from committing alone if it was meant as a part of a transaction.
//
// An ORM runs the callback of its transaction itself. A write through `orm` in place of `tx`
// therefore looks like the write of another request. But such a *stray write* keeps its callback
// waiting. On the leader, it would run as soon as that transaction is lost, and without it.
//
// So a write waits here until its client has ended the transactions that were open when the write
// began. If one of them stands still, the write fails with `SQLITE_BUSY`, as on a plain file.

import { type Clock, QuorateError } from "@quorate/contracts";
import { aborted, inEmptyContext } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { stopped } from "@quorate/raft/internal";
import { IDLE_LIMIT_MS } from "../engine/write-lock.ts";
import type { LeaderLink } from "./leader-link.ts";

/** The client of all calls in this process. Each user of Hrana is another client. */
export const LOCAL_CLIENT = "";

/** Ends before the leader's limit, so that the caller gets this cause instead of a loss. */
const BUSY_AFTER_MS = IDLE_LIMIT_MS - 500;
const MAX_REMEMBERED = 64;
const SQLITE_BUSY = 5;

/** The place of a write or transaction: behind the transactions of its client up to `number`. */
export type Position = {
  readonly client: string;
  readonly number: number;
  /** The transactions that had stood still before. */
  readonly stuckCount: number;
};

type Open = Omit<Position, "stuckCount"> & { isStuck: boolean; cancelTimer: () => void };
type Waiter = Position & { readonly start: () => void; readonly fail: (error: Error) => void };

export class StrayWrites {
  readonly #link: LeaderLink;
  readonly #clock: Clock;
  /** By transaction, in the order of their numbers. */
  readonly #open = new Map<object, Open>();
  readonly #waiters = new Set<Waiter>();
  #lastNumber = 0;
  #stuckCount = 0;
  /** The latest transactions that have stood still, oldest first. */
  #stuck: readonly Open[] = [];

  constructor(link: LeaderLink, clock: Clock) {
    this.#link = link;
    this.#clock = clock;
    const { signal, id } = link.node;
    signal.addEventListener("abort", () => {
      for (const waiter of this.#waiters) waiter.fail(stopped(id, "none", signal.reason));
      for (const transaction of this.#open.keys()) this.onEnd(transaction);
    });
  }

  positionOf(client: string): Position {
    return { client, number: this.#lastNumber, stuckCount: this.#stuckCount };
  }

  /**
   * Returns the place behind all transactions that were active before this one. So one transaction
   * of a client reaches the leader at a time, and a client that hangs costs only one idle limit.
   */
  positionOfOpen(transaction: object): Position | undefined {
    const open = this.#open.get(transaction);
    return open && { ...this.positionOf(open.client), number: open.number - 1 };
  }

  /** Calls `write` with the remaining time, when the transactions before `position` have ended. */
  run<Value>(
    position: Position,
    options: CallOptions,
    write: (options: CallOptions) => Promise<Value>,
  ): Promise<Value> {
    if (this.#hasMissedStuck(position)) return Promise.reject(busy());
    const obstacle = this.#firstBefore(position);
    if (obstacle === undefined) return write(options);
    if (obstacle.isStuck) return Promise.reject(busy());
    const { timeoutMs = Infinity, signal } = this.#link.boundsOf(options);
    if (signal?.aborted === true) return Promise.reject(aborted(signal.reason, "none"));

    const { promise, resolve, reject } = Promise.withResolvers<Value>();
    const deadlineMs = this.#clock.now() + timeoutMs;
    const start = (): void => {
      leave();
      resolve(write({ ...options, timeoutMs: Math.max(0, deadlineMs - this.#clock.now()) }));
    };
    const fail = (error: Error): void => {
      leave();
      reject(error);
    };
    const leave = (): void => {
      this.#waiters.delete(waiter);
      signal?.removeEventListener("abort", onAbort);
      cancelTimer?.();
    };
    const onAbort = () => fail(aborted(signal?.reason, "none"));
    const onTimeout = () => fail(busy());
    const cancelTimer =
      timeoutMs < Infinity ? this.#clock.schedule(deadlineMs, onTimeout) : undefined;
    const waiter = { ...position, start, fail };
    signal?.addEventListener("abort", onAbort);
    this.#waiters.add(waiter);
    return promise;
  }

  /** The transaction has begun, or runs a statement. */
  onActive(transaction: object, client: string): void {
    if (this.#link.node.signal.aborted) return;
    const known = this.#open.get(transaction);
    known?.cancelTimer();
    this.#lastNumber += 1;
    const number = known?.number ?? this.#lastNumber;
    this.#open.set(transaction, { client, number, isStuck: false, cancelTimer() {} });
  }

  /** The transaction waits for its caller. */
  onIdle(transaction: object): void {
    const open = this.#open.get(transaction);
    if (open === undefined) return;
    const sinceMs = this.#clock.now();
    open.cancelTimer = this.#clock.schedule(sinceMs + BUSY_AFTER_MS, () => {
      open.isStuck = true;
      this.#stuckCount += 1;
      this.#stuck = [...this.#stuck, open].slice(-MAX_REMEMBERED);
      for (const waiter of this.#waiters) {
        if (isBefore(open, waiter)) waiter.fail(busy());
      }
      // A transaction that its caller has forgotten must not reject writes for ever.
      const forget = () => this.onEnd(transaction);
      open.cancelTimer = this.#clock.schedule(sinceMs + IDLE_LIMIT_MS, forget);
    });
  }

  /** The caller has ended the transaction, so its callback waits for no write. */
  onEnd(transaction: object): void {
    this.#open.get(transaction)?.cancelTimer();
    if (!this.#open.delete(transaction)) return;
    for (const waiter of this.#waiters) {
      if (this.#firstBefore(waiter) === undefined) inEmptyContext(waiter.start);
    }
  }

  /** A write may wait behind other calls of its session until its transaction is forgotten. */
  #hasMissedStuck(position: Position): boolean {
    const missed = this.#stuckCount - position.stuckCount;
    return missed > 0 && this.#stuck.slice(-missed).some((open) => isBefore(open, position));
  }

  #firstBefore(position: Position): Open | undefined {
    for (const open of this.#open.values()) {
      if (isBefore(open, position)) return open;
    }
    return undefined;
  }
}

function isBefore(open: Open, { client, number }: Position): boolean {
  return open.client === client && open.number <= number;
}

function busy(): QuorateError {
  return new QuorateError({
    code: "SQLITE_BUSY",
    message:
      "database is locked by a transaction of the same client, which may wait for this write",
    hint: "inside a transaction, write only through it (tx, not orm or db); do slow work before it",
    outcome: "none",
    details: { errcode: SQLITE_BUSY },
  });
}
