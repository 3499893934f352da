// Decides when a leader tells its followers about a new commit index. This extension isn't part of
// the Raft thesis, where followers find out from the next AppendEntries request or heartbeat.
//
// Waiting for a heartbeat would delay stale reads and watches on followers, so the leader normally
// sends a *commit notice* immediately. During a steady stream of commits it holds the notice back,
// because the next append request will carry the commit index for free.
//
// A follower that's waiting on its own read or write doesn't need a notice, because the leader's
// response identifies a committed entry. See `commitReported` in rules/commit.ts.

import type { EntryId } from "../data/types.ts";
import type { ServerView } from "./server-view.ts";

/** Commits count as a stream if the gap between them is under this fraction of `heartbeatMs`. */
const STREAM_SHARE = 0.1;
/**
 * A commit of at least this size also counts as part of a stream. Large batches are spaced further
 * apart, but more are likely to follow.
 */
const STREAM_BYTES = 16 * 1024;

/**
 * Schedules commit notices on a leader. On a follower, tracks commits that were reported without a
 * notice.
 */
export class CommitNotices {
  /** The latest entry that a response reported as committed. It may not be in the local log yet. */
  reported: EntryId = { index: 0, term: 0 };
  #committedAt = Number.NEGATIVE_INFINITY;
  #announceAt = Number.NEGATIVE_INFINITY;

  isDue(now: number): boolean {
    return now >= this.#announceAt;
  }

  /** Returns the time when a delayed notice is due, or Infinity if no notice is being delayed. */
  deadline(now: number): number {
    return this.isDue(now) ? Number.POSITIVE_INFINITY : this.#announceAt;
  }

  onReported({ log }: ServerView, { index, term }: EntryId): void {
    // A server with an empty log could still join a different cluster, where the same index and
    // term would identify a different entry.
    if (log.lastIndex === 0) return;
    if (index > this.reported.index) this.reported = { index, term };
  }

  /** Records that the leader has committed commands totalling `sizeBytes`. */
  onCommit({ now, options }: ServerView, sizeBytes: number): void {
    // Treat commits with the same timestamp as one, so that they aren't mistaken for a stream.
    if (now === this.#committedAt) return;
    const gapMs = STREAM_SHARE * options.timing.heartbeatMs;
    const isStream = now - this.#committedAt < gapMs || sizeBytes >= STREAM_BYTES;
    this.#announceAt = isStream ? now + gapMs : now;
    this.#committedAt = now;
  }
}
