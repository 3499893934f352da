// Detects a connection whose handshake or frame takes too long, or that has become silent. Each
// connection has one timer.

import type { Clock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { FrameReader } from "./frame-reader.ts";

/** How long the other end may take, in ms. */
type LivenessTimeouts = {
  /** From the creation of the connection until `opened`. */
  readonly handshakeMs: number;
  /**
   * The interval between checks of an open connection. It is the precision of `frameMs` and
   * `idleMs`.
   */
  readonly keepAliveMs: number;
  /** From the first byte of a frame to its last. */
  readonly frameMs: number;
  /** From the last received byte until the connection counts as silent. */
  readonly idleMs: number;
};

/** The limit that was exceeded. */
export type Overdue = "handshake" | "frame" | "silence";

type LivenessParts = {
  readonly clock: Clock;
  readonly timeouts: LivenessTimeouts;
  readonly reader: FrameReader;
  /**
   * Checks at multiples of `keepAliveMs`, so that an idle process wakes once for all connections.
   * Do not use it for thousands of connections, whose checks together would block the process.
   * Default false.
   */
  readonly isAligned?: boolean;
  /** Called after each check that the connection passes. The owner can send a ping here. */
  readonly onCheck: () => void;
  /** Called once, when a limit is exceeded. The owner must close the connection. */
  readonly onOverdue: (what: Overdue) => void;
};

const partsSchema = schema.object({
  clock: schema.port("a clock", "now", "schedule"),
  timeouts: schema.object({ handshakeMs: schema.duration }),
  onCheck: schema.callback,
  onOverdue: schema.callback,
});

/** Watches one connection. Create it together with the connection. */
export class Liveness {
  readonly #parts: LivenessParts;
  #cancel: () => void;
  #isStopped = false;
  #lastDataMs = 0;
  #minIdleMs = 0;
  #frame: { readonly number: number; readonly sinceMs: number } | undefined;

  constructor(parts: LivenessParts) {
    checkArgument(partsSchema, "parts", parts);
    const { clock, timeouts } = parts;
    this.#parts = parts;
    this.#cancel = clock.schedule(clock.now() + timeouts.handshakeMs, () =>
      parts.onOverdue("handshake"),
    );
  }

  /**
   * Reports that the handshake is complete. If the other end has stated the interval of its pings
   * in ms, it may be silent for three such intervals, even if that exceeds `idleMs`.
   */
  opened(pingIntervalMs = 0): void {
    this.#minIdleMs = 3 * pingIntervalMs;
    this.#cancel();
    this.#lastDataMs = this.#parts.clock.now();
    if (!this.#isStopped) this.#checkLater();
  }

  /** Call this after each chunk that the reader has read. */
  onData(): void {
    const { isInsideFrame, framesRead } = this.#parts.reader;
    this.#lastDataMs = this.#parts.clock.now();
    if (!isInsideFrame) this.#frame = undefined;
    else if (this.#frame?.number !== framesRead) {
      this.#frame = { number: framesRead, sinceMs: this.#lastDataMs };
    }
  }

  /** Stops the timer. Idempotent. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  #checkLater(): void {
    const { clock, timeouts, isAligned = false } = this.#parts;
    const { keepAliveMs } = timeouts;
    const nowMs = clock.now();
    const sinceMs = isAligned ? Math.floor(nowMs / keepAliveMs) * keepAliveMs : nowMs;
    const dueMs = sinceMs + keepAliveMs;
    this.#cancel = clock.schedule(dueMs, () => this.#check(dueMs));
  }

  #check(dueMs: number): void {
    const { keepAliveMs, idleMs, frameMs } = this.#parts.timeouts;
    const nowMs = this.#parts.clock.now();
    // A late timer means that this process was paused. Bytes may have arrived that are not read
    // yet, so the silence does not count.
    if (nowMs - dueMs > keepAliveMs) this.#lastDataMs = nowMs;
    if (nowMs - this.#lastDataMs >= Math.max(idleMs, this.#minIdleMs)) {
      this.#parts.onOverdue("silence");
      return;
    }
    if (this.#frame !== undefined && nowMs - this.#frame.sinceMs >= frameMs) {
      this.#parts.onOverdue("frame");
      return;
    }
    this.#parts.onCheck();
    if (!this.#isStopped) this.#checkLater();
  }
}
