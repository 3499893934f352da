// Records when entries were committed, because the log has no times. Followers record them too: a
// new leader uploads the entries that its predecessor has left.
//
// A recorded time is never earlier than the commit. So a restore to a time before a mistake never
// contains the mistake.

import type { Clock } from "@quorate/contracts";
import type { CommitTime } from "../format/object.ts";

type Mark = {
  readonly index: number;
  /** The wall time at which this node learned that the entries up to `index` were committed. */
  readonly atMs: number;
  /** The same moment on the monotonic clock. */
  readonly seenMs: number;
  /** The monotonic time before which no entry after the previous mark was committed. */
  readonly notBeforeMs: number;
};

/** Beyond this number, neighbours are merged. That happens only while the archive is away. */
const MAX_MARKS = 50_000;
/** The latest time that a `Date` can have. */
const MAX_TIME_MS = 8.64e15;

export class Timeline {
  readonly #clock: Clock;
  readonly #wallClock: () => number;
  /** Ascending by index. */
  #marks: Mark[] = [];
  /** The last moment at which this node had the commit index of the leader. */
  #currentAtMs = -Infinity;

  constructor(clock: Clock, wallClock: () => number) {
    this.#clock = clock;
    this.#wallClock = wallClock;
  }

  /** Notes that the entries up to `index` have been committed. */
  onCommitted(index: number): void {
    const last = this.#marks.at(-1);
    if (index <= (last?.index ?? 0)) return;
    const atMs = Math.min(Math.max(0, Math.floor(this.#wallClock())), MAX_TIME_MS);
    const mark = { index, atMs, seenMs: this.#clock.now(), notBeforeMs: this.#currentAtMs };
    // The commits of one millisecond share a mark, unless that would make their time inexact.
    if (last?.atMs === atMs && mark.seenMs - last.notBeforeMs < 2) {
      this.#marks[this.#marks.length - 1] = { ...last, index };
    } else {
      this.#marks.push(mark);
    }
    if (this.#marks.length > MAX_MARKS) this.#thin();
  }

  /** Notes that no entry after the recorded entries was committed before this moment. */
  onCurrent(): void {
    this.#currentAtMs = this.#clock.now();
  }

  /** Returns the time since the entry after `index` was committed, or 0 if there is none. */
  ageAfter(index: number): number {
    const mark = this.#marks.find((each) => each.index > index);
    return mark === undefined ? 0 : Math.round(this.#clock.now() - mark.seenMs);
  }

  /**
   * Returns the times of committed entries, both ends inclusive. The result ends early where the
   * clock went back, so that the two times in a key enclose all times of its segment.
   */
  between({ firstIndex, lastIndex }: Record<"firstIndex" | "lastIndex", number>): CommitTime[] {
    const times: CommitTime[] = [];
    let previousMs = 0;
    for (const { index, atMs, seenMs, notBeforeMs } of this.#marks) {
      if (index < firstIndex) continue;
      if (atMs < previousMs) break;
      const slackMs = Math.min(Math.floor(seenMs - notBeforeMs), atMs);
      times.push([Math.min(index, lastIndex), atMs, slackMs]);
      if (index >= lastIndex) break;
      previousMs = atMs;
    }
    return times;
  }

  /** Drops the exact times up to `index`. An archive that loses objects may need those entries. */
  forget(index: number): void {
    const position = this.#marks.findLastIndex((mark) => mark.index <= index);
    const last = this.#marks[position];
    if (last === undefined) return;
    this.#marks.splice(0, position + 1, { ...last, notBeforeMs: -Infinity });
  }

  #thin(): void {
    for (let stepMs = 8; this.#marks.length > MAX_MARKS / 2; stepMs *= 4) {
      const groups = Map.groupBy(this.#marks, ({ seenMs }) => Math.floor(seenMs / stepMs));
      this.#marks = Array.from(groups.values(), (group) => group.reduce(merge));
    }
  }
}

function merge(earlier: Mark, later: Mark): Mark {
  return { ...later, notBeforeMs: earlier.notBeforeMs };
}
