// Records when the leader committed entries, to compute for how long a member has been behind.

type Moment = { index: number; readonly atMs: number };

/** Moments that are remembered, and the least time between two of them: a minute at least. */
const maxMoments = 600;
const spacingMs = 100;

/** The latest moments at which the commit index moved. */
export class CommitHistory {
  #moments: Moment[] = [];

  /** Records the current commit index. Updates within the spacing are merged into one moment. */
  note(index: number, nowMs: number): void {
    const last = this.#moments.at(-1);
    if (last !== undefined && nowMs - last.atMs < spacingMs) last.index = index;
    else this.#moments.push({ index, atMs: nowMs });
    if (this.#moments.length > maxMoments) this.#moments = this.#moments.slice(-maxMoments / 2);
  }

  /** How long ago the entry at `index` was committed, in ms; undefined if that is not remembered. */
  msSince(index: number, nowMs: number): number | undefined {
    const at = this.#moments.findIndex((moment) => moment.index >= index);
    const moment = this.#moments[at];
    // The first recorded moment also covers all earlier entries.
    if (moment === undefined || at === 0) return undefined;
    return Math.round(nowMs - moment.atMs);
  }

  /** Clears the history when another node leads, because its commit times are unknown here. */
  forget(): void {
    this.#moments = [];
  }
}
