// Records when entries were committed, since the log itself has no timestamps. Followers do this
// too, because a new leader has to upload whatever its predecessor left behind.
//
// A recorded time is never earlier than the actual commit. This guarantees that restoring to a time
// before a bad write never includes that write.

import type { Clock } from "@quorate/contracts";
import type { CommitTime } from "../format/object.ts";

type Sample = {
  readonly index: number;
  /**
   * The wall-clock time at which this node learned that the entries up to `index` were committed.
   */
  readonly atMs: number;
  /** The same instant as `atMs`, on the monotonic clock. */
  readonly seenMs: number;
  /**
   * The earliest monotonic time at which any entry after the previous sample could have been
   * committed.
   */
  readonly notBeforeMs: number;
};

/**
 * Adjacent samples are merged above this limit, which is only reached while uploads are failing.
 */
const MAX_SAMPLES = 50_000;
/** The largest timestamp that a `Date` can represent. */
const MAX_TIME_MS = 8.64e15;

export class Timeline {
  readonly #clock: Clock;
  readonly #wallClock: () => number;
  /** Sorted by ascending index. */
  #samples: Sample[] = [];
  /** The last time that this node's commit index was known to match the leader's. */
  #currentAtMs = -Infinity;

  constructor(clock: Clock, wallClock: () => number) {
    this.#clock = clock;
    this.#wallClock = wallClock;
  }

  /** Records that all entries up to `index` have been committed. */
  onCommitted(index: number): void {
    const last = this.#samples.at(-1);
    if (index <= (last?.index ?? 0)) return;
    const atMs = Math.min(Math.max(0, Math.floor(this.#wallClock())), MAX_TIME_MS);
    const sample = { index, atMs, seenMs: this.#clock.now(), notBeforeMs: this.#currentAtMs };
    // Commits in the same millisecond share a sample, unless that would make their time less
    // accurate.
    if (last?.atMs === atMs && sample.seenMs - last.notBeforeMs < 2) {
      this.#samples[this.#samples.length - 1] = { ...last, index };
    } else {
      this.#samples.push(sample);
    }
    if (this.#samples.length > MAX_SAMPLES) this.#thin();
  }

  /**
   * Records that the timeline is up to date, meaning that any further entries will have been
   * committed after this moment.
   */
  onCurrent(): void {
    this.#currentAtMs = this.#clock.now();
  }

  /** Returns how long ago the entry after `index` was committed, or 0 if there's no such entry. */
  ageAfter(index: number): number {
    const sample = this.#samples.find((each) => each.index > index);
    return sample === undefined ? 0 : Math.round(this.#clock.now() - sample.seenMs);
  }

  /**
   * Returns the commit times for an inclusive index range. Stops early if the clock went backwards,
   * so that the first and last times in a segment's key always bound every time in the segment.
   */
  between({ firstIndex, lastIndex }: Record<"firstIndex" | "lastIndex", number>): CommitTime[] {
    const times: CommitTime[] = [];
    let previousMs = 0;
    for (const { index, atMs, seenMs, notBeforeMs } of this.#samples) {
      if (index < firstIndex) continue;
      if (atMs < previousMs) break;
      const slackMs = Math.min(Math.floor(seenMs - notBeforeMs), atMs);
      times.push([Math.min(index, lastIndex), atMs, slackMs]);
      if (index >= lastIndex) break;
      previousMs = atMs;
    }
    return times;
  }

  /**
   * Collapses the samples up to `index` into one, which is kept in case a lost object has to be
   * uploaded again.
   */
  forget(index: number): void {
    const position = this.#samples.findLastIndex((sample) => sample.index <= index);
    const last = this.#samples[position];
    if (last === undefined) return;
    this.#samples.splice(0, position + 1, { ...last, notBeforeMs: -Infinity });
  }

  #thin(): void {
    for (let stepMs = 8; this.#samples.length > MAX_SAMPLES / 2; stepMs *= 4) {
      const groups = Map.groupBy(this.#samples, ({ seenMs }) => Math.floor(seenMs / stepMs));
      this.#samples = Array.from(groups.values(), (group) => group.reduce(merge));
    }
  }
}

function merge(earlier: Sample, later: Sample): Sample {
  return { ...later, notBeforeMs: earlier.notBeforeMs };
}
