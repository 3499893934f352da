// When a leader announces a new commit index. Not in the thesis, where followers learn it from the
// next entries or heartbeat.
//
// Waiting for a heartbeat would delay stale reads and watches on followers, so a leader sends a
// notice at once. Within a stream of commits it holds the notice back, because the next entries
// carry the commit index at no cost.
//
// A follower that waits for its own read or write needs no notice. The leader's response reports a
// committed entry: see `commitReported` in rules/commit.ts.

import type { EntryId } from "../data/types.ts";
import type { ServerView } from "./server-view.ts";

/** Commits that are less than this share of a heartbeat interval apart form a stream. */
const STREAM_SHARE = 0.1;
/** A commit of this size belongs to a stream too: large batches are slow, but more will follow. */
const STREAM_BYTES = 16 * 1024;

/** When a leader's next notice is due, and what a follower knows without one. */
export class CommitNotices {
  /** The last entry that a response has reported as committed. This log may not have it yet. */
  reported: EntryId = { index: 0, term: 0 };
  #committedAt = Number.NEGATIVE_INFINITY;
  #announceAt = Number.NEGATIVE_INFINITY;

  isDue(now: number): boolean {
    return now >= this.#announceAt;
  }

  /** Returns when a notice that is held back becomes due, or Infinity if none is held back. */
  deadline(now: number): number {
    return this.isDue(now) ? Number.POSITIVE_INFINITY : this.#announceAt;
  }

  onReported({ log }: ServerView, { index, term }: EntryId): void {
    // An empty server may still join another cluster, which has other entries at the same places.
    if (log.lastIndex === 0) return;
    if (index > this.reported.index) this.reported = { index, term };
  }

  /** Records that the leader has committed commands of `sizeBytes`. */
  onCommit({ now, options }: ServerView, sizeBytes: number): void {
    // Commits at the same instant count as one commit.
    if (now === this.#committedAt) return;
    const gapMs = STREAM_SHARE * options.timing.heartbeatMs;
    const isStream = now - this.#committedAt < gapMs || sizeBytes >= STREAM_BYTES;
    this.#announceAt = isStream ? now + gapMs : now;
    this.#committedAt = now;
  }
}
