// Distinguishes a slow disk from a starved CPU. Both make writes look slow, because a write can't
// complete until the event loop runs. The difference is that timers still fire on time while a
// process is only waiting for its disk.

import type { Clock } from "@quorate/contracts";

const INTERVAL_MS = 10;
/**
 * Stop probing after this long, so that our timers don't keep the process alive if a write hangs.
 */
const MAX_PROBE_MS = 1000;
/**
 * The number of writes to probe after a slow one. Other writes aren't probed, so a healthy node
 * never sets any timers.
 */
const PROBED_WRITES = 9;

/** Measures event loop lag while disk writes are in progress. */
export class LoopProbe {
  readonly #clock: Clock;
  #remainingWrites = 0;
  #probe: { totalMs: number; lateMs: number } | undefined;
  #timer: { readonly setAtMs: number; readonly cancel: () => void } | undefined;
  /**
   * Running totals for slow writes. They're halved on each new slow write to favour recent ones.
   */
  readonly #slow = { totalMs: 0, lateMs: 0 };

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** True if recent slow writes spent most of their time waiting for the event loop. */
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

  /** Abandons the current probe, whose timer would otherwise keep the process alive. */
  stop(): void {
    this.#endTimer();
    this.#probe = undefined;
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
