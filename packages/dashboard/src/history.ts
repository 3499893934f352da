// Records the past of a cluster from repeated samples: the roles and the rate of writes in the last
// minute, and the latest elections.

import type { Election, Lane, Member, Picture } from "./picture.ts";

export const WINDOW_MS = 60_000;
const KEPT_ELECTIONS = 20;
/** If two samples are further apart than this, the roles between them count as unknown. */
const MAX_SAMPLE_GAP_MS = 3000;

type RoleOfMember = Pick<Member, "id" | "role" | "term" | "version">;

/** The parts of a `Picture` that describe the past. */
export class History {
  lanes: Picture["lanes"] = [];
  bars: Picture["bars"] = [];
  elections: Picture["elections"] = [];
  /** The id of the node's previous cluster, if the id changed while the page was open. */
  formerClusterId: string | undefined;
  /** The display name of each id, including the former members that the elections mention. */
  readonly names: Map<string, string> = new Map();
  /** The time of the latest sample. */
  sampledAtMs = 0;
  #clusterId: string | undefined;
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
    this.#forgetMinute();
    this.elections = [];
  }

  /** Returns true if the history lacks the time before `atMs`, as it does if a clock is set. */
  hasGapBefore(atMs: number): boolean {
    return atMs < this.sampledAtMs || atMs - this.sampledAtMs > MAX_SAMPLE_GAP_MS;
  }

  /**
   * Records the roles of the members and the total number of writes at `atMs`, if that total is
   * known. Drops data that is older than a minute.
   */
  sample(atMs: number, members: readonly RoleOfMember[], total: number | undefined): void {
    // The clock was set back. The old samples would lie in the future.
    if (atMs < this.sampledAtMs) this.#forgetMinute();
    const wasInterrupted = this.hasGapBefore(atMs);
    this.lanes = members.map((member) => this.#extendLane(member, atMs, wasInterrupted));
    this.sampledAtMs = atMs;
    if (wasInterrupted) this.#barStart = undefined;
    if (total !== undefined) this.#extendBars(atMs, total);
  }

  /** Adds an election, replacing any election of the same term. Keeps the latest 20. */
  addElection(reported: Election): void {
    const election = onOwnClock(reported);
    const others = this.elections.filter(({ term }) => term !== election.term);
    this.elections = [...others, election]
      .toSorted((a, b) => a.term - b.term)
      .slice(-KEPT_ELECTIONS);
  }

  #forgetMinute(): void {
    this.lanes = [];
    this.bars = [];
    this.sampledAtMs = 0;
    this.#barStart = undefined;
  }

  #extendLane(
    { id, role, term, version }: RoleOfMember,
    atMs: number,
    wasInterrupted: boolean,
  ): Lane {
    const lane = this.lanes.find((each) => each.id === id);
    const changes = [...(lane?.changes ?? [])];
    if (wasInterrupted && changes.length > 0) {
      changes.push({ atMs: this.sampledAtMs, role: "unknown", term });
    }
    const last = changes.at(-1);
    const hasChanged = last?.role !== role || (role === "leader" && last.term !== term);
    if (hasChanged) changes.push({ atMs, role, term });
    // A role stays in the lane until its end leaves the window.
    const endOf = (position: number): number => changes[position + 1]?.atMs ?? atMs;
    return {
      id,
      version,
      changes: changes.filter((_, position) => endOf(position) > atMs - WINDOW_MS),
    };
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

/** Moves the times of an election from its winner's clock to the clock of the samples. */
function onOwnClock({ clockOffsetMs, ...election }: Election): Election {
  if (clockOffsetMs === undefined) return election;
  const { disconnectedAtMs, startedAtMs, wonAtMs, committedAtMs } = election;
  return {
    ...election,
    disconnectedAtMs: disconnectedAtMs === undefined ? undefined : disconnectedAtMs + clockOffsetMs,
    startedAtMs: startedAtMs + clockOffsetMs,
    wonAtMs: wonAtMs + clockOffsetMs,
    committedAtMs: committedAtMs + clockOffsetMs,
  };
}
