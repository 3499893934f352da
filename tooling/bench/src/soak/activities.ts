// Repeats the activities of a long run. A failure is only counted, because an election on a busy
// machine must not end the run.
import { setTimeout as delay } from "node:timers/promises";

export type Tally = { name: string; completed: number; failed: number; lastError?: string };

export class Activities implements Disposable {
  readonly tallies: Tally[] = [];
  #isStopped = false;

  /** Begins `work` every `everyMs`, or as soon as its previous run has ended. */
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

/** Returns a function that waits for the next result of one long-lived watch. */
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

/** Waits for the first result of a watch, and ends the watch. */
export async function watchOnce(watch: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of watch) break;
}
