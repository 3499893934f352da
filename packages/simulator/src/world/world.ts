// The simulation's event loop. It runs scheduled events one at a time in virtual time, and lets the
// callbacks of any promises that an event settled run before moving on to the next event. It never
// waits for real time to pass.
//
// `World` also holds the state that's shared across a run: the fault intensities, the counters and
// the trace.

import { type FaultKind, type FaultOptions, noFaults } from "../faults/fault-options.ts";
import type { SeededRandom } from "./random.ts";
import { nothingReached, type ReachedCounters } from "./reached.ts";
import { Trace } from "./trace.ts";

/**
 * How many microtask rounds to run after an event that settles promises. A longer promise chain
 * resumes after later events, which is still deterministic because microtasks run in the order they
 * were queued.
 */
const PROMISE_HOPS = 6;
/**
 * How many microtask rounds to run after every event when simulating an application, whose promise
 * chains are longer.
 */
const APPLICATION_HOPS = 40;
/**
 * Before a long gap with no events, run extra microtask rounds. Otherwise, if every node restarts
 * at once, startup could stall until the next fault, which may be minutes away.
 */
const LULL = { ms: 10_000, hops: 400 };

/** A scheduled event. Set `isCancelled` to cancel it. */
export type ScheduledEvent = {
  readonly atMs: number;
  readonly run: () => void;
  isCancelled: boolean;
};

export class World {
  /** Milliseconds of virtual time since the simulation started. */
  nowMs = 0;
  /** The number of events that have run so far. */
  events = 0;
  /** The current intensity of each kind of fault. */
  faults: FaultOptions = noFaults;
  /** How many times each kind of fault has been injected. */
  readonly injected: Record<FaultKind, number> = { ...noFaults };
  readonly reached: ReachedCounters = { ...nothingReached };
  readonly trace: Trace = new Trace(this);
  /**
   * Pending events, sorted so that the next one is at the end. Events with the same time run in the
   * order they were scheduled.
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

  /**
   * Randomly decides whether to inject a fault, based on its configured probability, and counts the
   * fault if so.
   */
  strikes(fault: FaultKind, random: SeededRandom): boolean {
    const isHit = random.chance(this.faults[fault]);
    if (isHit) this.injected[fault] += 1;
    return isHit;
  }

  /** Call this after settling promises, so that their callbacks run before the next event. */
  promisesSettled(hops: number = PROMISE_HOPS): void {
    this.#hopsDue = Math.max(hops, this.#hopsDue, this.#hopsOfEvent);
  }

  /**
   * From now on, runs microtasks after every event, as if each one had called `promisesSettled`.
   */
  settleAfterEveryEvent(hops: number = APPLICATION_HOPS): void {
    this.#hopsOfEvent = Math.max(hops, this.#hopsOfEvent);
  }

  /** Makes `run` return after the current event. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Runs events until virtual time reaches `untilMs`, `stop` is called, or the queue is empty. */
  async run(untilMs: number): Promise<void> {
    this.#isStopped = false;
    await this.#settle();
    while (true) {
      const event = this.#nextEvent();
      if (event === undefined || event.atMs > untilMs) break;
      this.#queue.pop();
      this.nowMs = event.atMs;
      this.events += 1;
      this.#hopsDue += this.#hopsOfEvent;
      event.run();
      // Skip the `await` when we can. Most events don't settle any promises, and an `await` costs
      // as much as running an entire event.
      if (this.#hopsDue > 0) await this.#settle();
      const nextMs = this.#nextEvent()?.atMs ?? this.nowMs;
      if (nextMs - this.nowMs > LULL.ms) {
        this.promisesSettled(LULL.hops);
        await this.#settle();
      }
      if (this.#isStopped) return;
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }

  /** Returns the next event that hasn't been cancelled, discarding any cancelled ones before it. */
  #nextEvent(): ScheduledEvent | undefined {
    while (this.#queue.at(-1)?.isCancelled) this.#queue.pop();
    return this.#queue.at(-1);
  }

  async #settle(): Promise<void> {
    for (; this.#hopsDue > 0; this.#hopsDue -= 1) await Promise.resolve();
  }
}
