// Records when the leader committed entries, to compute for how long a member has been behind.

type Moment = { index: number; readonly atMs: number };

/** A full history drops its older half, so it covers at least 30 s. */
const MAX_MOMENTS = 600;
const SPACING_MS = 100;

/** The latest moments at which the commit index moved. */
export class CommitHistory {
  #moments: Moment[] = [];

  /** Records the current commit index. Updates within the spacing are merged into one moment. */
  note(index: number, nowMs: number): void {
    const last = this.#moments.at(-1);
    if (last !== undefined && nowMs - last.atMs < SPACING_MS) {
      last.index = index;
      return;
    }
    this.#moments.push({ index, atMs: nowMs });
    if (this.#moments.length > MAX_MOMENTS) this.#moments = this.#moments.slice(-MAX_MOMENTS / 2);
  }

  /**
   * Returns how many ms ago the entry at `index` was committed, or undefined if the history does
   * not cover it.
   */
  msSince(index: number, nowMs: number): number | undefined {
    const at = this.#moments.findIndex((moment) => moment.index >= index);
    const moment = this.#moments[at];
    // The first moment also covers all earlier entries, whose commit times are unknown.
    if (moment === undefined || at === 0) return undefined;
    return Math.round(nowMs - moment.atMs);
  }

  /** Clears the history when another node leads, because its commit times are unknown here. */
  forget(): void {
    this.#moments = [];
  }
}
