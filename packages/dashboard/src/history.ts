// Builds up a cluster's recent history from periodic samples: node roles and write throughput for
// the last minute, and the most recent elections.

import type { Election, Lane, Member, Picture } from "./picture.ts";

export const WINDOW_MS = 60_000;
const KEPT_ELECTIONS = 20;
/** If two samples are further apart than this, roles are shown as unknown in between. */
const MAX_SAMPLE_GAP_MS = 3000;

type RoleOfMember = Pick<Member, "id" | "role" | "term" | "version">;

/** Accumulates the historical parts of a `Picture`. */
export class History {
  lanes: Picture["lanes"] = [];
  bars: Picture["bars"] = [];
  elections: Picture["elections"] = [];
  /** The node's previous cluster ID, if it changed while the dashboard was open. */
  formerClusterId: string | undefined;
  /**
   * Display names by node ID. Former members are kept because past elections still refer to them.
   */
  readonly names: Map<string, string> = new Map();
  sampledAtMs = 0;
  #clusterId: string | undefined;
  /** The first sample in the bar that's still being accumulated. */
  #barStart: { readonly atMs: number; readonly total: number } | undefined;

  /**
   * Discards the history if the cluster ID has changed. Elections are sorted by term, so the old
   * cluster's higher terms would otherwise hide the new cluster's elections.
   */
  enterCluster(clusterId: string | null): void {
    if (clusterId === null || clusterId === this.#clusterId) return;
    this.formerClusterId = this.#clusterId;
    this.#clusterId = clusterId;
    if (this.formerClusterId === undefined) return;
    this.#forgetMinute();
    this.elections = [];
  }

  /** Returns true if samples are missing just before `atMs`, or if the clock has jumped. */
  hasGapBefore(atMs: number): boolean {
    return atMs < this.sampledAtMs || atMs - this.sampledAtMs > MAX_SAMPLE_GAP_MS;
  }

  /**
   * Records each member's role at `atMs`, along with the total write count if it's known. Drops
   * data that's more than a minute old.
   */
  sample(atMs: number, members: readonly RoleOfMember[], total: number | undefined): void {
    // If the clock jumped backwards, drop the old samples, which would now be in the future.
    if (atMs < this.sampledAtMs) this.#forgetMinute();
    const wasInterrupted = this.hasGapBefore(atMs);
    this.lanes = members.map((member) => this.#extendLane(member, atMs, wasInterrupted));
    this.sampledAtMs = atMs;
    if (wasInterrupted) this.#barStart = undefined;
    if (total !== undefined) this.#extendBars(atMs, total);
  }

  /**
   * Adds an election, replacing any existing one for the same term. Only the latest 20 are kept.
   */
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
    // Keep each role change until the period it covers has completely scrolled off the chart.
    const endOf = (position: number): number => changes[position + 1]?.atMs ?? atMs;
    return {
      id,
      version,
      changes: changes.filter((_, position) => endOf(position) > atMs - WINDOW_MS),
    };
  }

  /** Adds a throughput bar if the clock has crossed a second boundary since the previous bar. */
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

/** Converts an election's timestamps from the winner's clock to the clock used for samples. */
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
