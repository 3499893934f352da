// Decides when a node sends a hello to one peer. A hello may be lost, so the node repeats it until
// the peer answers. An idle cluster sends hellos only after a change.

/** Between two hellos to a peer that does not answer. */
export const RETRY_MS = 1000;
/** Between two hellos to a peer whose messages cannot be accepted. */
const MIN_PAUSE_MS = 100;

/**
 * True if a process whose last hello arrived at `helloAtMs` counts as running. Empty nodes,
 * foreignNodes and duplicates exchange hellos every {@link RETRY_MS}, and a few hellos may be lost.
 */
export function isRecent(helloAtMs: number, nowMs: number): boolean {
  return nowMs - helloAtMs < 5 * RETRY_MS;
}

/** The helloTimer of a node to one peer. */
export class HelloTimer {
  /** Since when an answer is missing; undefined if none is needed. */
  #waitingSinceMs: number | undefined;
  /** Only answers to this hello or to later ones end the helloTimer. Undefined until it is sent. */
  #firstSequence: number | undefined;
  #sentAtMs = Number.NEGATIVE_INFINITY;
  #dueAtMs = Number.POSITIVE_INFINITY;

  get waitingSinceMs(): number | undefined {
    return this.#waitingSinceMs;
  }

  /** True if an answer has been missing for so long that a hello was repeated. */
  isOverdue(nowMs: number): boolean {
    return nowMs - (this.#waitingSinceMs ?? nowMs) >= RETRY_MS;
  }

  /** When the next hello is due; Infinity if no answer is needed. */
  get dueAtMs(): number {
    return this.#dueAtMs;
  }

  /**
   * Asks at once, because the peer must learn something new. Answers to earlier hellos do not
   * count.
   */
  sendNow(nowMs: number): void {
    this.#firstSequence = undefined;
    this.#schedule(nowMs, nowMs);
  }

  /** Asks after a short pause, however often it is called. */
  sendSoon(nowMs: number): void {
    this.#schedule(this.#sentAtMs + MIN_PAUSE_MS, nowMs);
  }

  /** Asks at the usual rate, to keep the peer's answer current. */
  poll(nowMs: number): void {
    if (nowMs >= this.#sentAtMs + RETRY_MS) this.#schedule(nowMs, nowMs);
  }

  onSent(sequence: number, nowMs: number): void {
    this.#firstSequence ??= sequence;
    this.#sentAtMs = nowMs;
    this.#dueAtMs = nowMs + RETRY_MS;
  }

  onReply(sequence: number, nowMs: number): void {
    if (this.#waitingSinceMs === undefined) return;
    if (this.#firstSequence === undefined || sequence < this.#firstSequence) {
      this.#waitingSinceMs = nowMs;
      return;
    }
    this.#waitingSinceMs = undefined;
    this.#firstSequence = undefined;
    this.#dueAtMs = Number.POSITIVE_INFINITY;
  }

  #schedule(dueAtMs: number, nowMs: number): void {
    this.#waitingSinceMs ??= nowMs;
    this.#dueAtMs = Math.min(this.#dueAtMs, Math.max(dueAtMs, nowMs));
  }
}
