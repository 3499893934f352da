// Virtual time: runs one scheduled event after the other, and waits until the promises that it has settled have run. Does
// not use real time.

import { EventQueue, type Planned } from "./event-queue.ts";
import { Trace } from "./trace.ts";

/**
 * How many links a chain of promises may have to be through before the next event. Longer chains go on during later
 * events, which changes nothing about determinism: jobs run in the order in which they were queued.
 */
const PROMISE_HOPS = 6;
/** The same for applications, whose chains are longer and may begin in any event. */
const APPLICATION_HOPS = 40;

/** Virtual time. */
export class World {
  readonly trace: Trace = new Trace();
  /** Called when an event and all that it settled is over, and before the first one. */
  onPause: (() => void) | undefined;
  readonly #queue = new EventQueue();
  #nowMs = 0;
  #events = 0;
  #hopsDue = 0;
  #hopsOfEvent = 0;
  #isStopped = false;

  /** Milliseconds since the simulation began. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** Events that have happened. */
  get events(): number {
    return this.#events;
  }

  /** Plans an event in `delayMs`. */
  after(delayMs: number, run: () => void): Planned {
    return this.#queue.plan(this.#nowMs + delayMs, run);
  }

  /** Plans an event for a moment; one in the past happens now. */
  at(atMs: number, run: () => void): Planned {
    return this.#queue.plan(Math.max(this.#nowMs, atMs), run);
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
    for (let event = this.#queue.take(untilMs); event !== undefined; event = this.#queue.take(untilMs)) {
      this.#nowMs = event.atMs;
      this.#events += 1;
      this.#hopsDue += this.#hopsOfEvent;
      event.run();
      // Most events settle nothing, and waiting costs as much as they do.
      if (this.#hopsDue > 0) await this.#settle();
      this.onPause?.();
      if (this.#isStopped) return;
    }
    this.#nowMs = Math.max(this.#nowMs, untilMs);
  }

  async #settle(): Promise<void> {
    for (; this.#hopsDue > 0; this.#hopsDue -= 1) await Promise.resolve();
  }
}
