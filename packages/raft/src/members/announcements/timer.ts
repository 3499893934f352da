// Decides when a node sends an announcement to one peer. An announcement may be lost, so the node
// resends it until the peer replies. An idle cluster sends announcements only after a change.

/** The time between two announcements to a peer that does not reply. */
export const RETRY_MS = 1000;
/** The shortest time between two announcements of `sendSoon`. */
const MIN_PAUSE_MS = 100;

/**
 * True if a process whose last announcement arrived at `announcementAtMs` counts as running.
 *
 * The nodes for which this matters send an announcement every {@link RETRY_MS}: empty nodes, nodes
 * of other clusters, and second processes with one id. A few of those announcements may be lost.
 */
export function isRecent(announcementAtMs: number, nowMs: number): boolean {
  return nowMs - announcementAtMs < 5 * RETRY_MS;
}

export class AnnouncementTimer {
  /** Since when this node has waited for a reply; undefined if it needs none. */
  #waitingSinceMs: number | undefined;
  /** Only a reply to this announcement or a later one ends the wait. Undefined until it is sent. */
  #firstSequence: number | undefined;
  #sentAtMs = Number.NEGATIVE_INFINITY;
  #dueAtMs = Number.POSITIVE_INFINITY;

  get waitingSinceMs(): number | undefined {
    return this.#waitingSinceMs;
  }

  /** True if a reply has been missing for so long that the announcement was resent. */
  isOverdue(nowMs: number): boolean {
    return nowMs - (this.#waitingSinceMs ?? nowMs) >= RETRY_MS;
  }

  /** When the next announcement is due; Infinity if no reply is needed. */
  get dueAtMs(): number {
    return this.#dueAtMs;
  }

  /** Makes an announcement due at once. Replies to earlier announcements no longer end the wait. */
  sendNow(nowMs: number): void {
    this.#firstSequence = undefined;
    this.#schedule(nowMs, nowMs);
  }

  /** Makes an announcement due after a short pause. All calls during the pause share it. */
  sendSoon(nowMs: number): void {
    this.#schedule(this.#sentAtMs + MIN_PAUSE_MS, nowMs);
  }

  /** Makes an announcement due at the usual rate, to keep the peer's reply recent. */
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
      // The peer is running, but it has not confirmed the latest announcement yet.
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
