// Decides when a node sends a hello to one peer. A hello may be lost, so the node repeats it until
// the peer replies. An idle cluster sends hellos only after a change.

/** The time between two hellos to a peer that does not reply. */
export const RETRY_MS = 1000;
/** The shortest time between two hellos of `sendSoon`. */
const MIN_PAUSE_MS = 100;

/**
 * True if a process whose last hello arrived at `helloAtMs` counts as running.
 *
 * The nodes for which this matters send a hello every {@link RETRY_MS}: empty nodes, nodes of other
 * clusters, and duplicates. A few of those hellos may be lost.
 */
export function isRecent(helloAtMs: number, nowMs: number): boolean {
  return nowMs - helloAtMs < 5 * RETRY_MS;
}

export class HelloTimer {
  /** Since when this node has waited for a reply; undefined if it needs none. */
  #waitingSinceMs: number | undefined;
  /** Only a reply to this hello or a later one ends the wait. Undefined until it is sent. */
  #firstSequence: number | undefined;
  #sentAtMs = Number.NEGATIVE_INFINITY;
  #dueAtMs = Number.POSITIVE_INFINITY;

  get waitingSinceMs(): number | undefined {
    return this.#waitingSinceMs;
  }

  /** True if a reply has been missing for so long that the hello was repeated. */
  isOverdue(nowMs: number): boolean {
    return nowMs - (this.#waitingSinceMs ?? nowMs) >= RETRY_MS;
  }

  /** When the next hello is due; Infinity if no reply is needed. */
  get dueAtMs(): number {
    return this.#dueAtMs;
  }

  /** Makes a hello due at once, because it has news. Replies to earlier hellos no longer count. */
  sendNow(nowMs: number): void {
    this.#firstSequence = undefined;
    this.#schedule(nowMs, nowMs);
  }

  /** Makes a hello due after a short pause. Many calls within that pause cause one hello. */
  sendSoon(nowMs: number): void {
    this.#schedule(this.#sentAtMs + MIN_PAUSE_MS, nowMs);
  }

  /** Makes a hello due at the usual rate, to keep the peer's reply recent. */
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
      // The peer is running, but it has not confirmed the latest hello yet.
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
