// Records the last minute of a cluster from repeated samples, and its latest elections.

import type { Election, Member, Picture } from "./picture.ts";

export const WINDOW_MS = 60_000;
const KEPT_ELECTIONS = 20;
/** After a longer time without a sample, the roles in between count as unknown. */
const MAX_SAMPLE_GAP_MS = 3000;

/** The parts of a `Picture` that describe the past. */
export class History {
  lanes: Picture["lanes"] = [];
  bars: Picture["bars"] = [];
  elections: Picture["elections"] = [];
  /** The cluster that the node belonged to before its present one, if the page has shown both. */
  formerClusterId: string | undefined;
  #clusterId: string | undefined;
  #sampledAtMs = 0;
  #bar: { readonly atMs: number; readonly total: number } | undefined;

  /** Discards the past if it is that of another cluster, whose terms would hide the new ones. */
  enterCluster(clusterId: string | null): void {
    if (clusterId === null || clusterId === this.#clusterId) return;
    this.formerClusterId = this.#clusterId;
    this.#clusterId = clusterId;
    if (this.formerClusterId === undefined) return;
    this.lanes = [];
    this.bars = [];
    this.elections = [];
    this.#bar = undefined;
  }

  /** Adds the members and the number of writes at a moment, and drops samples that are older than a minute. */
  sample(atMs: number, members: readonly Member[], total: number): void {
    const wasInterrupted = atMs - this.#sampledAtMs > MAX_SAMPLE_GAP_MS;
    this.lanes = members.map(({ id, role, term }) => {
      const changes = [...(this.lanes.find((lane) => lane.id === id)?.changes ?? [])];
      if (wasInterrupted && changes.length > 0)
        changes.push({ atMs: this.#sampledAtMs, role: "unknown", term });
      const last = changes.at(-1);
      if (last?.role !== role || (role === "leader" && last.term !== term))
        changes.push({ atMs, role, term });
      return {
        id,
        changes: changes.filter((_, at) => (changes[at + 1]?.atMs ?? atMs) > atMs - WINDOW_MS),
      };
    });
    this.#sampledAtMs = atMs;
    if (wasInterrupted || this.#bar === undefined || total < this.#bar.total)
      this.#bar = { atMs, total };
    const second = Math.floor(atMs / 1000) * 1000;
    if (second <= this.#bar.atMs) return;
    const count = Math.round(((total - this.#bar.total) * 1000) / (atMs - this.#bar.atMs));
    this.bars = [
      ...this.bars.filter((bar) => bar.atMs > atMs - WINDOW_MS),
      { atMs: second - 1000, count },
    ];
    this.#bar = { atMs, total };
  }

  /** Adds an election, or replaces the one of its term. Keeps the latest 20. */
  addElection(election: Election): void {
    const others = this.elections.filter(({ term }) => term !== election.term);
    this.elections = [...others, election]
      .toSorted((a, b) => a.term - b.term)
      .slice(-KEPT_ELECTIONS);
  }
}
