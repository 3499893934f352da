// Detects connections that have gone idle or stalled partway through a handshake or frame, using a
// single timer per connection.

import type { Clock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { FrameReader } from "./frame-reader.ts";

/** Connection timeouts, in milliseconds. */
type LivenessTimeouts = {
  /** The time allowed between creating the connection and calling `opened`. */
  readonly handshakeMs: number;
  /**
   * How often an open connection is checked, which determines how precisely `frameMs` and `idleMs`
   * are enforced.
   */
  readonly keepAliveMs: number;
  /** How long to wait for the rest of a frame after its first byte arrives. */
  readonly frameMs: number;
  /** How long a connection can go without receiving any data before it's considered dead. */
  readonly idleMs: number;
};

/** Identifies which timeout expired. */
export type Overdue = "handshake" | "frame" | "silence";

type LivenessParts = {
  readonly clock: Clock;
  readonly timeouts: LivenessTimeouts;
  readonly reader: FrameReader;
  /**
   * Aligns checks to multiples of `keepAliveMs`, so that an idle process only wakes up once to
   * check all its connections. Don't enable this for thousands of connections, because checking
   * them all at once would block the event loop. Defaults to false.
   */
  readonly isAligned?: boolean;
  /** Called after each successful check, which gives the owner a chance to send a ping. */
  readonly onCheck: () => void;
  /** Called once when a timeout expires. The owner is responsible for closing the connection. */
  readonly onOverdue: (what: Overdue) => void;
};

const partsSchema = schema.object({
  clock: schema.port("a clock", "now", "schedule"),
  timeouts: schema.object({ handshakeMs: schema.duration }),
  onCheck: schema.callback,
  onOverdue: schema.callback,
});

/**
 * Enforces the timeouts for one connection. Create it at the same time as the connection, since the
 * handshake timer starts immediately.
 */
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
   * Marks the handshake as complete. If the peer advertised its ping interval (in milliseconds),
   * it's allowed to stay silent for three intervals, even if that's longer than `idleMs`.
   */
  opened(pingIntervalMs = 0): void {
    this.#minIdleMs = 3 * pingIntervalMs;
    this.#cancel();
    this.#lastDataMs = this.#parts.clock.now();
    if (!this.#isStopped) this.#checkLater();
  }

  /** Records incoming data. Call this after passing each chunk to the reader. */
  onData(): void {
    const { isInsideFrame, framesRead } = this.#parts.reader;
    this.#lastDataMs = this.#parts.clock.now();
    if (!isInsideFrame) this.#frame = undefined;
    else if (this.#frame?.number !== framesRead) {
      this.#frame = { number: framesRead, sinceMs: this.#lastDataMs };
    }
  }

  /** Stops the timer. It's safe to call this more than once. */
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
    // If the timer fired late, this process was paused and there may be unread data waiting on the
    // socket. Restart the idle timeout so that we don't blame the peer for our own stall.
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
