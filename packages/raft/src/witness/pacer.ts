// Leaves a second between two changes to the same object, because that's all that Google Cloud
// Storage allows. Deletes count as changes too.

import type { Clock } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import type { Objects } from "./objects.ts";

const CHANGE_PAUSE_MS = 1000;

/** `nextAtMs` is infinite until the request has ended. */
type Change = { readonly ended: Promise<void>; nextAtMs: number };

export class Pacer {
  readonly #clock: Clock;
  /** The latest change to each path. Entries are dropped once they no longer delay anything. */
  readonly #changes = new Map<string, Change>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns true if a change to `path` wouldn't have to wait. */
  isDue(path: string): boolean {
    const change = this.#changes.get(path);
    return change === undefined || change.nextAtMs <= this.#clock.now();
  }

  /** Wraps `objects` so that each change waits its turn, or until `signal` is aborted. */
  pace(objects: Objects, signal: AbortSignal): Objects {
    return {
      list: (folder) => objects.list(folder),
      put: (path) => this.#change(path, signal, () => objects.put(path)),
      delete: (path) => this.#change(path, signal, () => objects.delete(path)),
    };
  }

  async #change(path: string, signal: AbortSignal, request: () => Promise<void>): Promise<void> {
    for (const each of this.#changes.keys()) {
      if (this.isDue(each)) this.#changes.delete(each);
    }
    const previous = this.#changes.get(path);
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    const change = { ended, nextAtMs: Number.POSITIVE_INFINITY };
    this.#changes.set(path, change);
    if (previous !== undefined) {
      await previous.ended;
      await sleep(this.#clock, Math.max(0, previous.nextAtMs - this.#clock.now()), signal);
    }
    const isSent = !signal.aborted;
    try {
      await request();
    } finally {
      // Count from the response, because we don't know when the server handled the request. An
      // abandoned change mustn't extend the pause, or repeated aborts could delay one forever.
      change.nextAtMs = isSent ? this.#clock.now() + CHANGE_PAUSE_MS : (previous?.nextAtMs ?? 0);
      resolve();
    }
  }
}
