// Decides when to send an announcement to a peer. Announcements can be lost, so they're resent
// until the peer replies. An idle cluster only sends them when something changes.

/** How often to resend an announcement to a peer that hasn't replied. */
export const RETRY_MS = 1000;
/** The minimum gap between announcements triggered by `sendSoon`. */
const MIN_PAUSE_MS = 100;

/**
 * Returns true if a process whose last announcement arrived at `announcementAtMs` should be
 * considered running.
 *
 * This matters for empty nodes, nodes from other clusters and processes with a duplicate ID, all of
 * which announce themselves every {@link RETRY_MS}. The window is long enough to tolerate a few
 * lost announcements.
 */
export function isRecent(announcementAtMs: number, nowMs: number): boolean {
  return nowMs - announcementAtMs < 5 * RETRY_MS;
}

export class AnnouncementTimer {
  /** When this node started waiting for a reply, or undefined if it isn't waiting for one. */
  #waitingSinceMs: number | undefined;
  /**
   * Only a reply with this sequence number or a later one ends the wait. Undefined until the
   * announcement has been sent.
   */
  #firstSequence: number | undefined;
  #sentAtMs = Number.NEGATIVE_INFINITY;
  #dueAtMs = Number.POSITIVE_INFINITY;

  get waitingSinceMs(): number | undefined {
    return this.#waitingSinceMs;
  }

  /** Returns true if we've been waiting for a reply long enough to resend the announcement. */
  isOverdue(nowMs: number): boolean {
    return nowMs - (this.#waitingSinceMs ?? nowMs) >= RETRY_MS;
  }

  /** When the next announcement is due, or Infinity if we don't need a reply. */
  get dueAtMs(): number {
    return this.#dueAtMs;
  }

  /**
   * Schedules an announcement immediately. Replies to earlier announcements no longer end the wait.
   */
  sendNow(nowMs: number): void {
    this.#firstSequence = undefined;
    this.#schedule(nowMs, nowMs);
  }

  /**
   * Schedules an announcement as soon as `MIN_PAUSE_MS` has passed since the previous one,
   * coalescing any calls made in the meantime.
   */
  sendSoon(nowMs: number): void {
    this.#schedule(this.#sentAtMs + MIN_PAUSE_MS, nowMs);
  }

  /**
   * Schedules an announcement at the normal retry rate, so that we always have a recent reply from
   * the peer.
   */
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
      // The peer is alive, but it hasn't acknowledged our latest announcement yet, so restart the
      // wait.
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
