// Keeps callers reading and writing counters, and records every operation and its result.
//
// Half of the writes go to a few shared counters, where the linearizability checker can find stale
// reads and lost updates. On a shared counter, though, a write that was applied twice could pass
// for another write whose outcome is unknown. The other half therefore get a counter each, whose
// final value shows exactly how many times that write was applied.

import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import type { HistoryEvent } from "@quorate/linearizability";
import { eventually } from "@quorate/testkit/eventually";
import { onTestFinished } from "vitest";
import type { Caller, Result } from "./callers.ts";

const SHARED_COUNTERS = 3;
/** How many loops each caller runs, so that a fault is likely to interrupt one of its writes. */
const LOOPS = 3;
/**
 * How long a loop waits for an operation before it starts another, so that a paused node can't
 * hold up all of the traffic.
 */
const PATIENCE_MS = 200;
const EVENT_TYPES = { ok: "ok", none: "fail", unknown: "info" } as const;

type Request = {
  /** Operations are numbered in the order that they start. */
  readonly number: number;
  readonly kind: "read" | "shared write" | "own write";
  readonly counter: string;
};

export type Operation = Request & { readonly caller: Caller; readonly result: Result };

export class Traffic {
  /** The operations that have finished. */
  readonly operations: Operation[] = [];
  /** The history of the shared counters. */
  readonly history: HistoryEvent[] = [];
  readonly #callers: readonly Caller[];
  readonly #running: Promise<unknown>;
  #started = 0;
  #isStopped = false;

  constructor(callers: readonly Caller[]) {
    this.#callers = callers;
    const loops = callers.flatMap((caller) => Array.from({ length: LOOPS }, () => caller));
    this.#running = Promise.all(loops.map((caller) => this.#keepCalling(caller)));
    onTestFinished(() => {
      this.#isStopped = true;
    });
  }

  /** Waits until each caller has completed `count` new reads and as many new writes. */
  async progress(count: number, callers = this.#callers): Promise<void> {
    await this.#waitForEach(callers, (operations) => {
      const succeeded = operations.filter(({ result }) => result.outcome === "ok");
      const reads = succeeded.filter(({ kind }) => kind === "read");
      return reads.length >= count && succeeded.length - reads.length >= count;
    });
  }

  /** Waits until each caller has had a new write fail with the given outcome. */
  async failure(outcome: "none" | "unknown", callers: readonly Caller[]): Promise<void> {
    await this.#waitForEach(callers, (operations) =>
      operations.some(({ kind, result }) => kind === "own write" && result.outcome === outcome),
    );
  }

  /** Stops starting operations, and waits for the remaining ones to finish. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#running;
  }

  /**
   * Waits until `isDone` returns true for each caller's operations. Operations that started before
   * this call are ignored.
   */
  async #waitForEach(
    callers: readonly Caller[],
    isDone: (operations: readonly Operation[]) => boolean,
  ): Promise<void> {
    const firstNumber = this.#started;
    const firstPosition = this.operations.length;
    for (const caller of callers) {
      await eventually(() => {
        const own = this.operations
          .slice(firstPosition)
          .filter((operation) => operation.caller === caller && operation.number >= firstNumber);
        const latest = JSON.stringify(own.at(-1)?.result);
        assert(isDone(own), `waiting for ${caller.name}; latest result: ${latest}`);
      });
    }
  }

  async #keepCalling(caller: Caller): Promise<void> {
    const pending = new Set<Promise<unknown>>();
    for (let turn = 0; !this.#isStopped; turn += 1) {
      const call: Promise<unknown> = this.#call(caller, this.#nextRequest(turn)).then(() =>
        pending.delete(call),
      );
      pending.add(call);
      await Promise.race([call, delay(PATIENCE_MS)]);
    }
    await Promise.all(pending);
  }

  #nextRequest(turn: number): Request {
    const number = this.#started;
    this.#started += 1;
    if (turn % 3 === 0) return { number, kind: "own write", counter: `own-${number}` };
    const kind = turn % 3 === 1 ? "shared write" : "read";
    return { number, kind, counter: `shared-${number % SHARED_COUNTERS}` };
  }

  async #call(caller: Caller, request: Request): Promise<void> {
    const { number, kind, counter } = request;
    const isRead = kind === "read";
    const event = { process: number, f: isRead ? "read" : "add", key: counter };
    const isShared = kind !== "own write";
    if (isShared) this.history.push({ ...event, type: "invoke", value: isRead ? null : 1 });

    const result = await (isRead ? caller.read(counter) : caller.add(counter, `write-${number}`));

    const seen = result.outcome === "ok" ? result.value : null;
    const value = isRead ? seen : [1, seen];
    if (isShared) this.history.push({ ...event, type: EVENT_TYPES[result.outcome], value });
    this.operations.push({ ...request, caller, result });
  }
}
