// Virtual time. The world runs one scheduled event at a time, and lets the promises that the event
// has settled run before the next event. It never waits for real time.
//
// The world also holds what all parts of a run share: the strengths of the faults, the counters and
// the trace.

import { type FaultKind, type FaultOptions, noFaults } from "../faults/fault-options.ts";
import type { SeededRandom } from "./random.ts";
import { nothingReached, type ReachedCounters } from "./reached.ts";
import { Trace } from "./trace.ts";

/**
 * The number of microtask rounds after an event that has settled promises. A longer chain of
 * promises continues after later events. That is still deterministic, because microtasks run in the
 * order in which they were queued.
 */
const PROMISE_HOPS = 6;
/** The number of rounds after every event of an application, which has longer chains. */
const APPLICATION_HOPS = 40;
/**
 * The rounds before a long time without events. If all nodes restart together, the rest of their
 * start would otherwise wait for the next fault, perhaps for minutes.
 */
const LULL = { ms: 10_000, hops: 400 };

/** A scheduled event. Set `isCancelled` to cancel it. */
export type ScheduledEvent = {
  readonly atMs: number;
  readonly run: () => void;
  isCancelled: boolean;
};

export class World {
  /** Milliseconds since the simulation began. */
  nowMs = 0;
  /** The number of events so far. */
  events = 0;
  /** The current strengths of the faults. */
  faults: FaultOptions = noFaults;
  /** How often each fault was injected. */
  readonly injected: Record<FaultKind, number> = { ...noFaults };
  readonly reached: ReachedCounters = { ...nothingReached };
  readonly trace: Trace = new Trace(this);
  /**
   * Sorted by time, the next event last. Events of the same time happen in the order of their
   * scheduling.
   */
  readonly #queue: ScheduledEvent[] = [];
  #hopsDue = 0;
  #hopsOfEvent = 0;
  #isStopped = false;

  after(delayMs: number, run: () => void): ScheduledEvent {
    return this.at(this.nowMs + delayMs, run);
  }

  /** Schedules an event at `atMs`, or at the current time if `atMs` is in the past. */
  at(atMs: number, run: () => void): ScheduledEvent {
    const event = { atMs: Math.max(this.nowMs, atMs), run, isCancelled: false };
    let low = 0;
    let high = this.#queue.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#queue[middle] ?? event).atMs > event.atMs) low = middle + 1;
      else high = middle;
    }
    this.#queue.splice(low, 0, event);
    return event;
  }

  /** Returns true, and counts the fault, with the probability that is set for this fault. */
  strikes(fault: FaultKind, random: SeededRandom): boolean {
    const isHit = random.chance(this.faults[fault]);
    if (isHit) this.injected[fault] += 1;
    return isHit;
  }

  /** Call after settling promises: their callbacks run before the next event. */
  promisesSettled(hops: number = PROMISE_HOPS): void {
    this.#hopsDue = Math.max(hops, this.#hopsDue, this.#hopsOfEvent);
  }

  /** Assumes from now on that every event settles promises. */
  settleAfterEveryEvent(hops: number = APPLICATION_HOPS): void {
    this.#hopsOfEvent = Math.max(hops, this.#hopsOfEvent);
  }

  /** Ends `run` after the current event. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Runs events until `untilMs`, until `stop` is called, or until none is left. */
  async run(untilMs: number): Promise<void> {
    this.#isStopped = false;
    await this.#settle();
    while (true) {
      const event = this.#queue.at(-1);
      if (event === undefined || event.atMs > untilMs) break;
      this.#queue.pop();
      if (event.isCancelled) continue;
      this.nowMs = event.atMs;
      this.events += 1;
      this.#hopsDue += this.#hopsOfEvent;
      event.run();
      // Most events settle no promise, and an `await` costs as much as a whole event.
      if (this.#hopsDue > 0) await this.#settle();
      if (this.#isBeforeLull) {
        this.promisesSettled(LULL.hops);
        await this.#settle();
      }
      if (this.#isStopped) return;
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }

  get #isBeforeLull(): boolean {
    const next = this.#queue.findLast(({ isCancelled }) => !isCancelled);
    return next !== undefined && next.atMs - this.nowMs > LULL.ms;
  }

  async #settle(): Promise<void> {
    for (; this.#hopsDue > 0; this.#hopsDue -= 1) await Promise.resolve();
  }
}
