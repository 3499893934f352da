// Records the past of a cluster from repeated samples: the roles and the rate of writes in the last
// minute, and the latest elections.

import type { Election, Lane, Member, Picture } from "./picture.ts";

export const WINDOW_MS = 60_000;
const KEPT_ELECTIONS = 20;
/** If two samples are further apart than this, the roles between them count as unknown. */
const MAX_SAMPLE_GAP_MS = 3000;

/** The parts of a `Picture` that describe the past. */
export class History {
  lanes: Picture["lanes"] = [];
  bars: Picture["bars"] = [];
  elections: Picture["elections"] = [];
  /** The id of the node's previous cluster, if the id changed while the page was open. */
  formerClusterId: string | undefined;
  #clusterId: string | undefined;
  #sampledAtMs = 0;
  /** The sample with which the unfinished bar begins. */
  #barStart: { readonly atMs: number; readonly total: number } | undefined;

  /**
   * Discards the history if the cluster id has changed. Elections are sorted by term, so the high
   * terms of the old cluster would hide the elections of the new cluster.
   */
  enterCluster(clusterId: string | null): void {
    if (clusterId === null || clusterId === this.#clusterId) return;
    this.formerClusterId = this.#clusterId;
    this.#clusterId = clusterId;
    if (this.formerClusterId === undefined) return;
    this.lanes = [];
    this.bars = [];
    this.elections = [];
    this.#barStart = undefined;
  }

  /**
   * Records the roles of the members and the total number of writes at `atMs`. Drops data that is
   * older than a minute.
   */
  sample(atMs: number, members: readonly Member[], total: number): void {
    const wasInterrupted = atMs - this.#sampledAtMs > MAX_SAMPLE_GAP_MS;
    this.lanes = members.map((member) => this.#extendLane(member, atMs, wasInterrupted));
    this.#sampledAtMs = atMs;
    if (wasInterrupted) this.#barStart = undefined;
    this.#extendBars(atMs, total);
  }

  /** Adds an election, replacing any election of the same term. Keeps the latest 20. */
  addElection(election: Election): void {
    const others = this.elections.filter(({ term }) => term !== election.term);
    this.elections = [...others, election]
      .toSorted((a, b) => a.term - b.term)
      .slice(-KEPT_ELECTIONS);
  }

  #extendLane({ id, role, term }: Member, atMs: number, wasInterrupted: boolean): Lane {
    const lane = this.lanes.find((each) => each.id === id);
    const changes = [...(lane?.changes ?? [])];
    if (wasInterrupted && changes.length > 0) {
      changes.push({ atMs: this.#sampledAtMs, role: "unknown", term });
    }
    const last = changes.at(-1);
    const hasChanged = last?.role !== role || (role === "leader" && last.term !== term);
    if (hasChanged) changes.push({ atMs, role, term });
    // A role stays in the lane until its end leaves the window.
    const endOf = (position: number): number => changes[position + 1]?.atMs ?? atMs;
    return { id, changes: changes.filter((_, position) => endOf(position) > atMs - WINDOW_MS) };
  }

  /** Adds a bar if a full second has ended since the previous bar. */
  #extendBars(atMs: number, total: number): void {
    if (this.#barStart === undefined || total < this.#barStart.total) {
      this.#barStart = { atMs, total };
    }
    const start = this.#barStart;
    const secondEndMs = Math.floor(atMs / 1000) * 1000;
    if (secondEndMs <= start.atMs) return;
    const count = Math.round(((total - start.total) * 1000) / (atMs - start.atMs));
    const recentBars = this.bars.filter((bar) => bar.atMs > atMs - WINDOW_MS);
    this.bars = [...recentBars, { atMs: secondEndMs - 1000, count }];
    this.#barStart = { atMs, total };
  }
}
