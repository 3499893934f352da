// Closes a connection if its handshake or a frame takes too long, or if it is silent. Each connection has one timer.

import type { Clock } from "@quorate/contracts";
import type { FrameReader } from "./frame-reader.ts";

/** How long the other end may take, in ms. */
export type LivenessTimeouts = {
  /** From the beginning to `opened`. */
  readonly handshakeMs: number;
  /** The time between two checks of an open connection: the precision of `frameMs` and `idleMs`. */
  readonly keepAliveMs: number;
  /** From the first byte of a frame to its last. */
  readonly frameMs: number;
  /** From the last byte that has arrived. */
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
   * Not for thousands of connections, whose checks would block the process. Default false.
   */
  readonly isAligned?: boolean;
  /** Called at every check at which the connection is alive: time for a ping. */
  readonly onCheck: () => void;
  /** Called once; the connection is to be ended. */
  readonly onOverdue: (what: Overdue) => void;
};

/** Watches one connection, from its beginning. */
export class Liveness {
  readonly #parts: LivenessParts;
  #cancel: () => void;
  #isStopped = false;
  #heardMs = 0;
  #minIdleMs = 0;
  #frame: { readonly number: number; readonly sinceMs: number } | undefined;

  constructor(parts: LivenessParts) {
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
    this.#heardMs = this.#parts.clock.now();
    if (!this.#isStopped) this.#checkLater();
  }

  /** The reader has read a chunk. */
  onData(): void {
    const { isInsideFrame, framesRead } = this.#parts.reader;
    this.#heardMs = this.#parts.clock.now();
    if (!isInsideFrame) this.#frame = undefined;
    else if (this.#frame?.number !== framesRead)
      this.#frame = { number: framesRead, sinceMs: this.#heardMs };
  }

  /** Idempotent. */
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
    // This process was paused itself: bytes that arrived meanwhile are still to be read, so silence proves nothing.
    if (nowMs - dueMs > keepAliveMs) this.#heardMs = nowMs;
    if (nowMs - this.#heardMs >= Math.max(idleMs, this.#minIdleMs))
      return this.#parts.onOverdue("silence");
    if (this.#frame !== undefined && nowMs - this.#frame.sinceMs >= frameMs)
      return this.#parts.onOverdue("frame");
    this.#parts.onCheck();
    if (!this.#isStopped) this.#checkLater();
  }
}
