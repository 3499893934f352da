// Prevents a write that was meant to be part of a transaction from committing on its own.
//
// ORMs run transaction callbacks themselves, so a write that mistakenly uses `orm` instead of `tx`
// looks like it came from an unrelated request. The callback then blocks on this *stray write*,
// which in turn waits for the transaction's lock. If the write were queued on the leader, it would
// commit by itself as soon as the transaction was lost.
//
// Instead, each write waits here until its client has ended all the transactions that were open
// when the write began. If one of them stalls, the write fails with `SQLITE_BUSY`, just as it would
// with a plain SQLite file.

import { type Clock, QuorateError } from "@quorate/contracts";
import { aborted, inEmptyContext } from "@quorate/contracts/internal";
import type { CallOptions } from "@quorate/raft";
import { stopped } from "@quorate/raft/internal";
import { IDLE_LIMIT_MS } from "../engine/write-lock.ts";
import type { LeaderLink } from "./leader-link.ts";

/**
 * The client name for all calls made in this process. Each Hrana user counts as a separate client.
 */
export const LOCAL_CLIENT = "";

/**
 * Slightly shorter than the leader's idle limit, so that the caller sees `SQLITE_BUSY` rather than
 * a less helpful lost-transaction error.
 */
const BUSY_AFTER_MS = IDLE_LIMIT_MS - 500;
const MAX_REMEMBERED = 64;
const SQLITE_BUSY = 5;

/**
 * The queue position of a write or transaction. It has to wait for all of its client's transactions
 * up to and including `number`.
 */
export type Position = {
  readonly client: string;
  readonly number: number;
  /** How many transactions had stalled when this position was assigned. */
  readonly stuckCount: number;
};

type Open = Omit<Position, "stuckCount"> & { isStuck: boolean; cancelTimer: () => void };
type Waiter = Position & { readonly start: () => void; readonly fail: (error: Error) => void };

export class StrayWrites {
  readonly #link: LeaderLink;
  readonly #clock: Clock;
  /** The open transactions, ordered by number. */
  readonly #open = new Map<object, Open>();
  readonly #waiters = new Set<Waiter>();
  #lastNumber = 0;
  #stuckCount = 0;
  /** The most recently stalled transactions, oldest first. */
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
   * Returns a position behind all the transactions that became active before this one. Each client
   * therefore only has one transaction on the leader at a time, and a hung client can only block
   * others for a single idle timeout.
   */
  positionOfOpen(transaction: object): Position | undefined {
    const open = this.#open.get(transaction);
    return open && { ...this.positionOf(open.client), number: open.number - 1 };
  }

  /**
   * Waits for the transactions ahead of `position` to end, then calls `write` with the remaining
   * timeout.
   */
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

  /** Called when a transaction begins or starts running a statement. */
  onActive(transaction: object, client: string): void {
    if (this.#link.node.signal.aborted) return;
    const known = this.#open.get(transaction);
    known?.cancelTimer();
    this.#lastNumber += 1;
    const number = known?.number ?? this.#lastNumber;
    this.#open.set(transaction, { client, number, isStuck: false, cancelTimer() {} });
  }

  /** Called when a transaction starts waiting for its caller's next statement. */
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
      // Stop tracking the transaction eventually. Otherwise an abandoned transaction would cause
      // writes to be rejected forever.
      const forget = () => this.onEnd(transaction);
      open.cancelTimer = this.#clock.schedule(sinceMs + IDLE_LIMIT_MS, forget);
    });
  }

  /**
   * Called when the caller ends a transaction, at which point its callback can't be waiting for a
   * stray write.
   */
  onEnd(transaction: object): void {
    this.#open.get(transaction)?.cancelTimer();
    if (!this.#open.delete(transaction)) return;
    for (const waiter of this.#waiters) {
      if (this.#firstBefore(waiter) === undefined) inEmptyContext(waiter.start);
    }
  }

  /**
   * Returns true if a transaction ahead of `position` stalled after the position was assigned. A
   * write can be queued behind other calls in its session for so long that the stalled transaction
   * is no longer tracked as open.
   */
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
      "database is locked by a transaction from the same client, which may be waiting for this " +
      "write",
    hint:
      "inside a transaction, write through `tx` rather than `orm` or `db`, and do any slow " +
      "work before the transaction starts",
    outcome: "none",
    details: { errcode: SQLITE_BUSY },
  });
}
