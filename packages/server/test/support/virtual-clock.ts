// Time for tests: it stands still while anything is under way, and moves to the next timer when all is quiet.

import type { Clock } from "@quorate/contracts";

/** Turns of the event loop without progress after which only a timer can continue. Reading a Response needs some. */
const QUIET_TURNS = 12;

type Timer = { readonly atMs: number; readonly callback: () => void };

/** A clock for tests. */
export class VirtualClock implements Clock {
  #nowMs = 0;
  #timers: readonly Timer[] = [];

  now(): number {
    return this.#nowMs;
  }

  wallTime(): number {
    return this.#nowMs;
  }

  schedule(atMs: number, callback: () => void): () => void {
    const timer = { atMs, callback };
    this.#timers = [...this.#timers, timer].toSorted((a, b) => a.atMs - b.atMs);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  defer(callback: () => void): void {
    setImmediate(callback);
  }

  /** Lets time pass until the promise is settled. */
  async settle<T>(promise: Promise<T>): Promise<T> {
    const progress = { isSettled: false };
    const note = (): void => void (progress.isSettled = true);
    promise.then(note, note);
    while (!progress.isSettled) await this.#next();
    return promise;
  }

  /** Lets time pass. */
  async run(ms: number): Promise<void> {
    const endMs = this.#nowMs + ms;
    this.schedule(endMs, () => {});
    while (this.#nowMs < endMs) await this.#next();
    await quiet();
  }

  /** Jumps, as after the sleep of a device: all timers fire late. */
  async jump(ms: number): Promise<void> {
    this.#nowMs += ms;
    await this.run(1);
  }

  async #next(): Promise<void> {
    await quiet();
    const [timer, ...rest] = this.#timers;
    if (timer === undefined) throw new Error("nothing is under way, and no timer is set");
    this.#timers = rest;
    this.#nowMs = Math.max(this.#nowMs, timer.atMs);
    timer.callback();
  }
}

async function quiet(): Promise<void> {
  for (let turn = 0; turn < QUIET_TURNS; turn += 1)
    await new Promise((resolve) => setImmediate(resolve));
}
