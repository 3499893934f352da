// One process of a node, from its start to its crash. A process can be paused, and it can crash at
// any moment. After a crash in the middle of a turn, the remaining effects of that turn are
// dropped.

import type { ScheduledEvent, World } from "../world/world.ts";

/** The shortest time between two iterations of an event loop. */
const TURN_MS = 0.05;

/** The node's loop. `delayMs` returns by how much its next turn is late. */
type Loop = { readonly afterTurn: () => void; readonly delayMs: () => number };

export class Process {
  readonly world: World;
  isAlive = true;
  isPaused = false;
  /** True if the whole machine is suspended. Messages to it are dropped. */
  isSuspended = false;
  /**
   * The number of messages and disk operations that the process may still start before it crashes.
   */
  effectsLeft: number = Infinity;
  /** The virtual time at which the latest synchronous work ends. */
  #busyUntilMs = 0;
  readonly #loop: Loop;
  /** Work that has arrived during a pause. */
  readonly #held: (() => void)[] = [];

  constructor(world: World, loop: Loop) {
    this.world = world;
    this.#loop = loop;
  }

  /** The virtual time as this process sees it. It is ahead of the world during `compute`. */
  get nowMs(): number {
    return Math.max(this.world.nowMs, this.#busyUntilMs);
  }

  /** Lets time pass within synchronous code. All other work of the process waits until its end. */
  compute(ms: number): void {
    this.#busyUntilMs = this.nowMs + ms;
  }

  /** Runs `work` after `delayMs`. A pause delays the work, and a crash drops it. */
  post(delayMs: number, work: () => void): ScheduledEvent {
    const busyMs = this.nowMs - this.world.nowMs;
    return this.world.after(busyMs + delayMs, () => {
      if (!this.isAlive) return;
      if (this.isPaused) this.#held.push(work);
      else if (this.#busyUntilMs > this.world.nowMs) this.post(0, work);
      else work();
    });
  }

  /** Like `post`, for work that settles a promise. */
  postResult(delayMs: number, settle: () => void): void {
    this.post(delayMs, () => {
      settle();
      this.world.promisesSettled();
    });
  }

  /**
   * Defers work to the next iteration of the event loop. `work` returns whether it was a turn of
   * the node's loop.
   */
  postTurn(work: () => boolean): void {
    this.post(TURN_MS + this.#loop.delayMs(), () => {
      const wasTurn = work();
      this.world.promisesSettled();
      if (wasTurn) this.#loop.afterTurn();
    });
  }

  /** Passes the result of a call to a client. If the process crashes first, no callback runs. */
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

  /** Counts a message or a disk operation. Returns false if the process has crashed before it. */
  mayAct(): boolean {
    this.effectsLeft -= 1;
    if (this.effectsLeft < 0) this.isAlive = false;
    return this.isAlive;
  }

  /** Ends a pause. The work that has waited runs first, in order. */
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
