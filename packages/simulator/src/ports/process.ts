// Simulates one run of a node's process, from startup to crash. The process can be paused, and can
// crash at any point. If it crashes partway through an event loop iteration (a *turn*), the turn's
// remaining side effects are discarded.

import type { ScheduledEvent, World } from "../world/world.ts";

/** The minimum time between event loop iterations. */
const TURN_MS = 0.05;

/** Hooks for the node's main loop. `delayMs` returns how long to delay the next iteration. */
type Loop = { readonly afterTurn: () => void; readonly delayMs: () => number };

export class Process {
  readonly world: World;
  isAlive = true;
  isPaused = false;
  /** True if the whole host is suspended, in which case incoming messages are dropped. */
  isSuspended = false;
  /** How many more messages and disk operations the process can issue before it crashes. */
  effectsLeft: number = Infinity;
  /** The virtual time at which the most recent `compute` call finishes blocking the process. */
  #busyUntilMs = 0;
  readonly #loop: Loop;
  /** Callbacks that came due while the process was paused. */
  readonly #held: (() => void)[] = [];

  constructor(world: World, loop: Loop) {
    this.world = world;
    this.#loop = loop;
  }

  /**
   * The current virtual time from this process's point of view. `compute` moves it ahead of the
   * rest of the simulation.
   */
  get nowMs(): number {
    return Math.max(this.world.nowMs, this.#busyUntilMs);
  }

  /**
   * Simulates synchronous work that takes `ms` milliseconds, blocking everything else in the
   * process until it's done.
   */
  compute(ms: number): void {
    this.#busyUntilMs = this.nowMs + ms;
  }

  /**
   * Runs `work` after `delayMs`. It's postponed if the process is paused, and never runs if the
   * process crashes.
   */
  post(delayMs: number, work: () => void): ScheduledEvent {
    const busyMs = this.nowMs - this.world.nowMs;
    return this.world.after(busyMs + delayMs, () => {
      if (!this.isAlive) return;
      if (this.isPaused) this.#held.push(work);
      else if (this.#busyUntilMs > this.world.nowMs) this.post(0, work);
      else work();
    });
  }

  /** Like `post`, but for callbacks that settle a promise. */
  postResult(delayMs: number, settle: () => void): void {
    this.post(delayMs, () => {
      settle();
      this.world.promisesSettled();
    });
  }

  /**
   * Defers `work` to the next event loop iteration. `work` should return true if it ran the node's
   * main loop, so that `afterTurn` is called.
   */
  postTurn(work: () => boolean): void {
    this.post(TURN_MS + this.#loop.delayMs(), () => {
      const wasTurn = work();
      this.world.promisesSettled();
      if (wasTurn) this.#loop.afterTurn();
    });
  }

  /**
   * Delivers the result of a call to a client. Neither callback runs if the process crashes first.
   */
  reply<T>(call: Promise<T>, onValue: (value: T) => void, onError: (error: unknown) => void): void {
    const end = (deliver: () => void): void => {
      if (this.isAlive) deliver();
    };
    call.then(
      (value) => end(() => onValue(value)),
      (error: unknown) => end(() => onError(error)),
    );
    this.world.promisesSettled();
  }

  /**
   * Call this before sending a message or issuing a disk operation. It counts down `effectsLeft`,
   * and returns false if the process has crashed.
   */
  mayAct(): boolean {
    this.effectsLeft -= 1;
    if (this.effectsLeft < 0) this.isAlive = false;
    return this.isAlive;
  }

  /**
   * Resumes a paused process. Callbacks that came due during the pause run first, in their original
   * order.
   */
  resume(): void {
    this.isPaused = false;
    this.isSuspended = false;
    for (const work of this.#held.splice(0)) this.post(0, work);
  }

  kill(): void {
    this.isAlive = false;
    this.#held.length = 0;
  }
}
