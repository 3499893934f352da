// Requests the current members from other nodes over HTTP. A node needs this if the members changed while it was stopped: it
// rejects connections of new members, and is rejected itself if it was removed. Thesis 4.1.

import type { Clock } from "@quorate/contracts";
import type { MemberAddress } from "@quorate/node";

/** A list of members, as reported by another node. */
export type MemberReport = {
  /** The node that reported it. */
  readonly from: string;
  /** Log index of the configuration. */
  readonly index: number;
  readonly committed: boolean;
  readonly members: ReadonlyMap<string, MemberAddress>;
};

export type DiscoveryParts = {
  readonly clusterId: string;
  readonly nodeId: string;
  readonly clock: Clock;
  readonly fetch: (url: string, init: RequestInit) => Promise<Response>;
  /** The known members, by id. */
  readonly addresses: () => ReadonlyMap<string, MemberAddress>;
  /** Index of the latest configuration in the log of this node. */
  readonly ownIndex: () => number;
  /** Receives the latest reported members, if they are newer than the log. Returns false to ask again. */
  readonly onReport: (report: MemberReport) => boolean;
};

const firstPauseMs = 500;
const maxPauseMs = 30_000;
const answerWithinMs = 1000;
/** Requests in one round. */
const maxAsked = 16;
/** Rounds after each `start`. */
const maxRounds = 12;
const maxMembers = 256;

/** Asks the known members for the newest list, in rounds with growing pauses, one round at a time. */
export class MemberDiscovery {
  readonly #parts: DiscoveryParts;
  readonly #closing = new AbortController();
  #roundsLeft = 0;
  #pauseMs = firstPauseMs;
  #cancelTimer: (() => void) | undefined;

  constructor(parts: DiscoveryParts) {
    this.#parts = parts;
  }

  /** Requests the members from other nodes, unless such requests are in progress. */
  start(): void {
    if (this.#closing.signal.aborted || this.#roundsLeft > 0) return;
    this.#roundsLeft = maxRounds;
    this.#pauseMs = firstPauseMs;
    this.#nextRound(0);
  }

  /** Cancels all requests. Idempotent. */
  close(): void {
    this.#closing.abort();
    this.#cancelTimer?.();
  }

  #nextRound(afterMs: number): void {
    const { clock } = this.#parts;
    this.#cancelTimer = clock.schedule(clock.now() + afterMs, () => void this.#round());
  }

  async #round(): Promise<void> {
    const newest = await this.#newest();
    if (this.#closing.signal.aborted) return;
    this.#roundsLeft -= 1;
    const isNewer = newest !== undefined && newest.index > this.#parts.ownIndex();
    if (isNewer && this.#parts.onReport(newest)) this.#roundsLeft = 0;
    if (this.#roundsLeft === 0) return;
    this.#nextRound(this.#pauseMs);
    this.#pauseMs = Math.min(maxPauseMs, this.#pauseMs * 2);
  }

  async #newest(): Promise<MemberReport | undefined> {
    const { addresses, nodeId } = this.#parts;
    const others = [...addresses()].filter(([id]) => id !== nodeId).slice(0, maxAsked);
    const reachable = others.flatMap(([, { http }]) => (http === undefined ? [] : [http]));
    const reports = await Promise.all(reachable.map((http) => this.#askAt(http)));
    return reports.filter((report) => report !== undefined).toSorted((a, b) => b.index - a.index)[0];
  }

  async #askAt(http: string): Promise<MemberReport | undefined> {
    const controller = new AbortController();
    const { clock, fetch, clusterId } = this.#parts;
    const cancelTimer = clock.schedule(clock.now() + answerWithinMs, () => controller.abort());
    const signal = AbortSignal.any([controller.signal, this.#closing.signal]);
    try {
      const url = `${http}/v1/cluster/members?consistency=stale`;
      const response = await fetch(url, { signal, redirect: "error" });
      return reportIn(await response.json(), { from: http, clusterId });
    } catch {
      // Ignore nodes without a valid response.
      return undefined;
    } finally {
      cancelTimer();
    }
  }
}

function reportIn(body: unknown, { from, clusterId }: { from: string; clusterId: string }): MemberReport | undefined {
  if (typeof body !== "object" || body === null || !("cluster" in body) || body.cluster !== clusterId) return undefined;
  if (!("configurationIndex" in body) || !("members" in body)) return undefined;
  const { configurationIndex: index, members } = body;
  if (!Number.isSafeInteger(index) || typeof index !== "number" || !Array.isArray(members)) return undefined;
  if (members.length > maxMembers) return undefined;
  const committed = "committed" in body && body.committed === true;
  return { from, index, committed, members: new Map(members.flatMap((member) => memberIn(member))) };
}

function memberIn(value: unknown): readonly (readonly [string, MemberAddress])[] {
  if (typeof value !== "object" || value === null || !("id" in value) || !("http" in value)) return [];
  const { id, http } = value;
  if (typeof id !== "string" || typeof http !== "string") return [];
  const peer = "peer" in value && typeof value.peer === "string" ? { peer: value.peer } : {};
  return [[id, { ...peer, http }]];
}
