// Records when entries were committed, because the log has no times. Followers record them too: a
// new leader uploads the entries that its predecessor has left.
//
// A recorded time is never earlier than the commit. So a restore to a time before a mistake never
// contains the mistake.

import type { Clock } from "@quorate/contracts";
import type { CommitTime } from "../format/object.ts";

type Sample = {
  readonly index: number;
  /** The wall time at which this node learned that the entries up to `index` were committed. */
  readonly atMs: number;
  /** The same moment on the monotonic clock. */
  readonly seenMs: number;
  /** The monotonic time before which no entry after the previous sample was committed. */
  readonly notBeforeMs: number;
};

/** Beyond this number, neighbours are merged. That happens only while uploads fail. */
const MAX_SAMPLES = 50_000;
/** The latest time that a `Date` can have. */
const MAX_TIME_MS = 8.64e15;

export class Timeline {
  readonly #clock: Clock;
  readonly #wallClock: () => number;
  /** Ascending by index. */
  #samples: Sample[] = [];
  /** The last moment at which this node had the commit index of the leader. */
  #currentAtMs = -Infinity;

  constructor(clock: Clock, wallClock: () => number) {
    this.#clock = clock;
    this.#wallClock = wallClock;
  }

  /** Notes that the entries up to `index` have been committed. */
  onCommitted(index: number): void {
    const last = this.#samples.at(-1);
    if (index <= (last?.index ?? 0)) return;
    const atMs = Math.min(Math.max(0, Math.floor(this.#wallClock())), MAX_TIME_MS);
    const sample = { index, atMs, seenMs: this.#clock.now(), notBeforeMs: this.#currentAtMs };
    // The commits of one millisecond share a sample, unless that would make their time inexact.
    if (last?.atMs === atMs && sample.seenMs - last.notBeforeMs < 2) {
      this.#samples[this.#samples.length - 1] = { ...last, index };
    } else {
      this.#samples.push(sample);
    }
    if (this.#samples.length > MAX_SAMPLES) this.#thin();
  }

  /** Notes that no entry after the recorded entries was committed before this moment. */
  onCurrent(): void {
    this.#currentAtMs = this.#clock.now();
  }

  /** Returns the time since the entry after `index` was committed, or 0 if there is none. */
  ageAfter(index: number): number {
    const sample = this.#samples.find((each) => each.index > index);
    return sample === undefined ? 0 : Math.round(this.#clock.now() - sample.seenMs);
  }

  /**
   * Returns the times of committed entries, both ends inclusive. The result ends early where the
   * clock went back, so that the two times in a key enclose all times of its segment.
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

  /** Merges the samples up to `index` into one, which serves if a lost object is uploaded again. */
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
