// Measures how long a search has gone without making progress.

type Sample = {
  /** Any text that changes when the search makes progress. */
  readonly progress: string;
  /** The host's load average, divided by its number of cores. */
  readonly loadPerCore: number;
};

export const TICK_MS = 1000;

export class StallClock {
  #progress = "";
  #stalledMs = 0;

  /**
   * Returns the time since the last progress. Counting ticks leaves out any time that the host was
   * suspended, and a tick counts for less on an overloaded host, where tests only get part of a
   * core.
   */
  tick({ progress, loadPerCore }: Sample): number {
    const tickMs = TICK_MS / Math.max(1, loadPerCore);
    this.#stalledMs = progress === this.#progress ? this.#stalledMs + tickMs : 0;
    this.#progress = progress;
    return this.#stalledMs;
  }
}
