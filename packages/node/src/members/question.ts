// Decides when a node sends a hello to one peer. A hello may be lost, so the node repeats it until
// the peer answers. An idle cluster sends hellos only after a change.

/** Between two hellos to a peer that does not answer. */
export const RETRY_MS = 1000;
/** Between two hellos to a peer whose messages cannot be accepted. */
const MIN_PAUSE_MS = 100;

/**
 * True if a process whose last hello arrived at `helloAtMs` counts as running. Empty nodes,
 * namesakes and duplicates exchange hellos every {@link RETRY_MS}, and a few hellos may be lost.
 */
export function isRecent(helloAtMs: number, nowMs: number): boolean {
  return nowMs - helloAtMs < 5 * RETRY_MS;
}

/** The question of a node to one peer. */
export class Question {
  /** Since when an answer is missing; undefined if none is needed. */
  #openSinceMs: number | undefined;
  /** Only answers to this hello or to later ones end the question. Undefined until it is sent. */
  #firstSequence: number | undefined;
  #sentAtMs = Number.NEGATIVE_INFINITY;
  #dueAtMs = Number.POSITIVE_INFINITY;

  get openSinceMs(): number | undefined {
    return this.#openSinceMs;
  }

  /** True if an answer has been missing for so long that a hello was repeated. */
  isOverdue(nowMs: number): boolean {
    return nowMs - (this.#openSinceMs ?? nowMs) >= RETRY_MS;
  }

  /** When the next hello is due; Infinity if no answer is needed. */
  get dueAtMs(): number {
    return this.#dueAtMs;
  }

  /**
   * Asks at once, because the peer must learn something new. Answers to earlier hellos do not
   * count.
   */
  askNow(nowMs: number): void {
    this.#firstSequence = undefined;
    this.#ask(nowMs, nowMs);
  }

  /** Asks after a short pause, however often it is called. */
  askSoon(nowMs: number): void {
    this.#ask(this.#sentAtMs + MIN_PAUSE_MS, nowMs);
  }

  /** Asks at the usual rate, to keep the peer's answer current. */
  poll(nowMs: number): void {
    if (nowMs >= this.#sentAtMs + RETRY_MS) this.#ask(nowMs, nowMs);
  }

  onSent(sequence: number, nowMs: number): void {
    this.#firstSequence ??= sequence;
    this.#sentAtMs = nowMs;
    this.#dueAtMs = nowMs + RETRY_MS;
  }

  onAnswer(sequence: number, nowMs: number): void {
    if (this.#openSinceMs === undefined) return;
    if (this.#firstSequence === undefined || sequence < this.#firstSequence) {
      this.#openSinceMs = nowMs;
      return;
    }
    this.#openSinceMs = undefined;
    this.#firstSequence = undefined;
    this.#dueAtMs = Number.POSITIVE_INFINITY;
  }

  #ask(dueAtMs: number, nowMs: number): void {
    this.#openSinceMs ??= nowMs;
    this.#dueAtMs = Math.min(this.#dueAtMs, Math.max(dueAtMs, nowMs));
  }
}
