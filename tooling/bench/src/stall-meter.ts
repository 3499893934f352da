// Measures the longest time for which this thread's event loop ran no timer. It counts the
// processor time of the thread, so other programs on the machine do not make a stall longer.

/** A stall may be reported as this much longer than it was. */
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

  /** Returns the longest stall since the previous call, including one that is in progress. */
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
