// One process of a node, from its start to its crash. It can be paused, and it can crash at any moment, also in the middle of a
// turn: then the remaining effects of the turn do not happen.

import type { Planned, World } from "../world/world.ts";

/** The shortest time in which an event loop comes round. */
const TURN_MS = 0.05;

/** The node's loop. `delayMs` returns by how much its next turn is late. */
type Loop = { readonly afterTurn: () => void; readonly delayMs: () => number };

export class Process {
  readonly world: World;
  isAlive = true;
  isPaused = false;
  /** Whether the whole machine is suspended; it receives nothing then. */
  isSuspended = false;
  /** Number of effects on the outside world until the process dies in the middle of a turn. */
  effectsLeft: number = Infinity;
  readonly #loop: Loop;
  /** Work that has arrived during a pause. */
  readonly #held: (() => void)[] = [];
  /** Calls of clients that wait for this process; while there are any, a turn may settle promises. */
  #openCalls = 0;

  constructor(world: World, loop: Loop) {
    this.world = world;
    this.#loop = loop;
  }

  /** Work that reaches this process in `delayMs`: later if it is paused then, never if it is dead. */
  post(delayMs: number, work: () => void): Planned {
    return this.world.after(delayMs, () => {
      if (!this.isAlive) return;
      if (this.isPaused) this.#held.push(work);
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

  /** Defers work to the next iteration of the event loop. `work` returns whether it was a turn of the node's loop. */
  postTurn(work: () => boolean): void {
    this.post(TURN_MS + this.#loop.delayMs(), () => {
      const wasTurn = work();
      if (this.#openCalls > 0 || !wasTurn) this.world.promisesSettled();
      if (wasTurn) this.#loop.afterTurn();
    });
  }

  /** Passes the result of a call to a client, which outlives the process. A call to a process that crashes has no result. */
  reply<T>(call: Promise<T>, onValue: (value: T) => void, onError: (error: unknown) => void): void {
    this.#openCalls += 1;
    const end = (deliver: () => void): void => {
      this.#openCalls -= 1;
      if (this.isAlive) deliver();
    };
    call.then(
      (value) => end(() => onValue(value)),
      (error: unknown) => end(() => onError(error)),
    );
    this.world.promisesSettled();
  }

  /** Called before every effect on the outside world: false if the process has died. */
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
