// Tells a slow disk from a starved CPU. A write ends only when the event loop runs, so both make
// writes slow. But while a process waits for its disk, its timers still fire on time.

import type { Clock } from "@quorate/contracts";

const INTERVAL_MS = 10;
/** A write that never ends must not keep the process alive. */
const MAX_PROBE_MS = 1000;
/** Only this many writes after a slow write are probed, so a healthy node sets no timers. */
const PROBED_WRITES = 9;

/** Measures how late timers fire during disk writes. */
export class LoopProbe {
  readonly #clock: Clock;
  #remainingWrites = 0;
  #probe: { totalMs: number; lateMs: number } | undefined;
  #timer: { readonly setAtMs: number; readonly cancel: () => void } | undefined;
  /** The sums over the slow writes. Each write halves the weight of the earlier writes. */
  readonly #slow = { totalMs: 0, lateMs: 0 };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** True if the latest slow writes have spent most of their time waiting for the event loop. */
  get isLoopLate(): boolean {
    return 2 * this.#slow.lateMs > this.#slow.totalMs;
  }

  onWrite(): void {
    if (this.#remainingWrites === 0 || this.#probe !== undefined) return;
    this.#remainingWrites -= 1;
    this.#probe = { totalMs: 0, lateMs: 0 };
    this.#startTimer();
  }

  onPersisted(wasSlow: boolean): void {
    this.#endTimer();
    const { totalMs = 0, lateMs = 0 } = this.#probe ?? {};
    this.#probe = undefined;
    if (!wasSlow) return;
    this.#remainingWrites = PROBED_WRITES;
    this.#slow.totalMs = this.#slow.totalMs / 2 + totalMs;
    this.#slow.lateMs = this.#slow.lateMs / 2 + lateMs;
  }

  #startTimer(): void {
    if (this.#probe === undefined || this.#probe.totalMs >= MAX_PROBE_MS) return;
    const setAtMs = this.#clock.now();
    const cancel = this.#clock.schedule(setAtMs + INTERVAL_MS, () => {
      this.#endTimer();
      this.#startTimer();
    });
    this.#timer = { setAtMs, cancel };
  }

  #endTimer(): void {
    if (this.#timer === undefined || this.#probe === undefined) return;
    const elapsedMs = this.#clock.now() - this.#timer.setAtMs;
    this.#probe.totalMs += elapsedMs;
    this.#probe.lateMs += Math.max(0, elapsedMs - INTERVAL_MS);
    this.#timer.cancel();
    this.#timer = undefined;
  }
}
