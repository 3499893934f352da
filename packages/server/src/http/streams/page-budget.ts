// Limits the time that a node spends on turning change feed pages into server-sent events. That
// takes many times longer than fetching the pages, which is all that the budget for watches covers.

import type { Clock } from "@quorate/contracts";
import { type FeedPage, WorkQueue } from "@quorate/state/internal";

/** Smaller pages have their own queue, so that live readers don't wait for those catching up. */
const LARGE_PAGE_BYTES = 32 * 1024;

export class PageBudget {
  readonly #clock: Clock;
  readonly #queues: Readonly<Record<"small" | "large", WorkQueue>>;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#queues = { small: new WorkQueue(clock), large: new WorkQueue(clock) };
  }

  /**
   * Calls `send` once it's the page's turn, and charges the time that it takes. If the signal is
   * aborted first, resolves without calling it.
   */
  run({ sizeBytes }: FeedPage, send: () => void, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return Promise.resolve();
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const queue = this.#queues[sizeBytes < LARGE_PAGE_BYTES ? "small" : "large"];
    const job = {
      step: () => {
        const startedAtMs = this.#clock.now();
        try {
          send();
          resolve();
        } catch (error) {
          reject(error);
        }
        return { costMs: this.#clock.now() - startedAtMs, bytesToDecode: sizeBytes };
      },
    };
    const onAbort = (): void => {
      queue.delete(job);
      resolve();
    };
    signal.addEventListener("abort", onAbort);
    queue.add(job);
    return promise.finally(() => signal.removeEventListener("abort", onAbort));
  }
}
