// Virtual time: runs one scheduled event after the other, and waits until the promises that it has settled have run. Does
// not use real time. Also holds what all parts of a run share: the strengths of the faults, the counters and the trace.

import { type FaultKind, type FaultOptions, noFaults } from "../faults/fault-options.ts";
import { nothingReached, type ReachedCounters } from "./reached.ts";
import type { SeededRandom } from "./random.ts";
import { Trace } from "./trace.ts";

/**
 * How many links a chain of promises may have to be through before the next event. Longer chains go on during later
 * events, which changes nothing about determinism: jobs run in the order in which they were queued.
 */
const PROMISE_HOPS = 6;
/** The same for applications, whose chains are longer and may begin in any event. */
const APPLICATION_HOPS = 40;

/** A scheduled event. Set `isCancelled` to call it off. */
export type Planned = { readonly atMs: number; readonly run: () => void; isCancelled: boolean };

export class World {
  /** Milliseconds since the simulation began. */
  nowMs = 0;
  /** Events that have happened. */
  events = 0;
  /** The strengths that are in force. */
  faults: FaultOptions = noFaults;
  /** How often each fault was injected. */
  readonly injected: Record<FaultKind, number> = { ...noFaults };
  readonly reached: ReachedCounters = { ...nothingReached };
  readonly trace: Trace = new Trace(this);
  /** Called when an event and all that it settled is over, and before the first one. */
  onPause: (() => void) | undefined;
  /** Sorted by time, the next event last. Events of the same time happen in the order of their scheduling. */
  readonly #queue: Planned[] = [];
  #hopsDue = 0;
  #hopsOfEvent = 0;
  #isStopped = false;

  after(delayMs: number, run: () => void): Planned {
    return this.at(this.nowMs + delayMs, run);
  }

  /** Plans an event for a moment; one in the past happens now. */
  at(atMs: number, run: () => void): Planned {
    const event = { atMs: Math.max(this.nowMs, atMs), run, isCancelled: false };
    let [low, high] = [0, this.#queue.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#queue[middle] ?? event).atMs > event.atMs) low = middle + 1;
      else high = middle;
    }
    this.#queue.splice(low, 0, event);
    return event;
  }

  /** Draws whether a fault with a probability strikes now, and counts it. */
  strikes(fault: FaultKind, random: SeededRandom): boolean {
    const isHit = random.chance(this.faults[fault]);
    if (isHit) this.injected[fault] += 1;
    return isHit;
  }

  /** Call after settling promises: their callbacks run before the next event. */
  promisesSettled(): void {
    this.#hopsDue = Math.max(PROMISE_HOPS, this.#hopsOfEvent);
  }

  /** Assumes from now on that every event settles promises. */
  settleAfterEveryEvent(): void {
    this.#hopsOfEvent = APPLICATION_HOPS;
  }

  /** Ends `run` after the event that is happening. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Runs events until `untilMs`, until `stop` is called, or until none is left. */
  async run(untilMs: number): Promise<void> {
    this.#isStopped = false;
    await this.#settle();
    this.onPause?.();
    for (
      let event = this.#queue.at(-1);
      event !== undefined && event.atMs <= untilMs;
      event = this.#queue.at(-1)
    ) {
      this.#queue.pop();
      if (event.isCancelled) continue;
      this.nowMs = event.atMs;
      this.events += 1;
      this.#hopsDue += this.#hopsOfEvent;
      event.run();
      // Most events settle nothing, and waiting costs as much as they do.
      if (this.#hopsDue > 0) await this.#settle();
      this.onPause?.();
      if (this.#isStopped) return;
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }

  async #settle(): Promise<void> {
    for (; this.#hopsDue > 0; this.#hopsDue -= 1) await Promise.resolve();
  }
}
