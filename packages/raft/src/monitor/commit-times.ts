// When entries were written and committed. It shows a leader that cannot commit, and nodes that
// are behind.

/** A node is behind if it lacks an entry that was committed this long ago. */
const SETTLE_MS = 1000;

/** All fields are public and plain: see `Readings` in monitor.ts. Times are monotonic. */
export class CommitTimes {
  writtenIndex = 0;
  /** Since when written entries have waited without any commit. */
  waitsSinceMs: number | undefined;
  latest = { index: 0, atMs: 0 };
  /** Two earlier commit indexes that are at least a second apart. */
  earlier = { index: 0, atMs: 0, previousIndex: 0 };

  /** Returns an index that was committed at least a second ago. */
  settledIndex(nowMs: number): number {
    const beforeMs = nowMs - SETTLE_MS;
    if (this.latest.atMs <= beforeMs) return this.latest.index;
    return this.earlier.atMs <= beforeMs ? this.earlier.index : this.earlier.previousIndex;
  }

  /** `lastIndex` is undefined for a write without entries. */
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
