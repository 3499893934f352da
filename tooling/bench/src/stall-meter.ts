// Measures the longest time that this thread's event loop went without running a timer. Stalls are
// measured in thread CPU time, so that other processes on the host can't inflate them.

/** The timer interval. Stalls can be overestimated by up to this much. */
const TICK_MS = 2;

export class StallMeter {
  readonly #cpuMs: () => number;
  #previousMs: number;
  #longestMs = 0;

  constructor(cpuMs = threadCpuMs) {
    this.#cpuMs = cpuMs;
    this.#previousMs = cpuMs();
  }

  start(): void {
    setInterval(() => this.#tick(), TICK_MS).unref();
  }

  /**
   * Returns the longest stall since the last call, including any stall that's still in progress.
   */
  takeLongestMs(): number {
    this.#tick();
    const longestMs = this.#longestMs;
    this.#longestMs = 0;
    return longestMs;
  }

  #tick(): void {
    const nowMs = this.#cpuMs();
    this.#longestMs = Math.max(this.#longestMs, nowMs - this.#previousMs);
    this.#previousMs = nowMs;
  }
}

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}
