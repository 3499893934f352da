// Runs the recurring activities in a soak test. Failures are counted rather than thrown, so that an
// election on a busy host doesn't abort the run.
import { setTimeout as delay } from "node:timers/promises";

export type Tally = { name: string; completed: number; failed: number; lastError?: string };

export class Activities implements Disposable {
  readonly tallies: Tally[] = [];
  #isStopped = false;

  /**
   * Runs `work` every `everyMs`. If a run takes longer than that, the next one starts as soon as it
   * finishes.
   */
  repeat(name: string, everyMs: number, work: () => Promise<unknown>): void {
    const tally = { name, completed: 0, failed: 0 };
    this.tallies.push(tally);
    void this.#loop(tally, everyMs, work);
  }

  [Symbol.dispose](): void {
    this.#isStopped = true;
  }

  async #loop(tally: Tally, everyMs: number, work: () => Promise<unknown>): Promise<void> {
    while (!this.#isStopped) {
      const pause = delay(everyMs);
      try {
        await work();
        tally.completed += 1;
      } catch (error) {
        tally.failed += 1;
        tally.lastError = String(error);
      }
      await pause;
    }
  }
}

/** Opens a long-lived watch and returns a function that waits for its next result. */
export function following(open: () => AsyncIterable<unknown>): () => Promise<void> {
  let watch = open()[Symbol.asyncIterator]();
  return async () => {
    try {
      await watch.next();
    } catch (error) {
      watch = open()[Symbol.asyncIterator]();
      throw error;
    }
  };
}

/** Waits for a watch's first result and then closes the watch. */
export async function watchOnce(watch: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of watch) break;
}
