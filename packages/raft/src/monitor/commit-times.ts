// Tracks when entries were written and committed, in order to detect lagging nodes and a leader
// that can't commit.

/** A node counts as lagging if it's missing an entry that was committed at least this long ago. */
const SETTLE_MS = 1000;

/**
 * All fields must be plain public data (see `Readings` in monitor.ts). Times are from the monotonic
 * clock.
 */
export class CommitTimes {
  writtenIndex = 0;
  /**
   * When written entries started waiting for a commit. Reset whenever the commit index advances.
   */
  waitsSinceMs: number | undefined;
  latest = { index: 0, atMs: 0 };
  /** Two earlier commit indexes, sampled at least a second apart. */
  earlier = { index: 0, atMs: 0, previousIndex: 0 };

  /** Returns an index that was committed at least a second ago. */
  settledIndex(nowMs: number): number {
    const beforeMs = nowMs - SETTLE_MS;
    if (this.latest.atMs <= beforeMs) return this.latest.index;
    return this.earlier.atMs <= beforeMs ? this.earlier.index : this.earlier.previousIndex;
  }

  /** `lastIndex` is undefined if the write doesn't contain any entries. */
  onWrite(lastIndex: number | undefined, nowMs: number): void {
    this.writtenIndex = lastIndex ?? this.writtenIndex;
    if (this.writtenIndex > this.latest.index) this.waitsSinceMs ??= nowMs;
  }

  onLeaderChanged(nowMs: number): void {
    if (this.waitsSinceMs !== undefined) this.waitsSinceMs = nowMs;
  }

  onCommit(commitIndex: number, nowMs: number): void {
    const previousIndex = this.settledIndex(nowMs);
    this.latest = { index: commitIndex, atMs: nowMs };
    this.waitsSinceMs = commitIndex < this.writtenIndex ? nowMs : undefined;
    if (nowMs - this.earlier.atMs >= SETTLE_MS) this.earlier = { ...this.latest, previousIndex };
  }
}
