// Requests the current members from other nodes over HTTP. A node needs this if the members changed while it was stopped: it
// rejects connections of new members, and is rejected itself if it was removed. Thesis 4.1.

import type { FetchFunction } from "@quorate/client/protocol";
import type { Clock } from "@quorate/contracts";
import type { MemberAddress } from "@quorate/node";
import * as v from "valibot";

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
  readonly clusterName: string;
  readonly nodeId: string;
  readonly clock: Clock;
  readonly fetch: FetchFunction;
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

const anAddress = v.nullish(v.string());
const aMember = v.object({ id: v.string(), peer: anAddress, http: anAddress });
const aList = v.object({
  cluster: v.string(),
  configurationIndex: v.pipe(v.number(), v.safeInteger()),
  committed: v.fallback(v.boolean(), false),
  members: v.pipe(v.array(v.unknown()), v.maxLength(256)),
});

/** Asks the known members for the newest list, in rounds with growing pauses, one round at a time. */
export class MemberDiscovery {
  readonly #parts: DiscoveryParts;
  /** Cancels the pause or the requests of a round. Undefined between two searches. */
  #cancel: (() => void) | undefined;
  #isClosed = false;

  constructor(parts: DiscoveryParts) {
    this.#parts = parts;
  }

  /** Requests the members from other nodes, unless such requests are in progress. */
  start(): void {
    if (!this.#isClosed && this.#cancel === undefined) this.#schedule(0);
  }

  /** Cancels all requests. Idempotent. */
  close(): void {
    this.#isClosed = true;
    this.#cancel?.();
  }

  #schedule(round: number): void {
    const { clock } = this.#parts;
    const pauseMs = round === 0 ? 0 : Math.min(maxPauseMs, firstPauseMs * 2 ** (round - 1));
    this.#cancel = clock.schedule(clock.now() + pauseMs, () => void this.#ask(round));
  }

  async #ask(round: number): Promise<void> {
    const { clock, nodeId, addresses, ownIndex, onReport } = this.#parts;
    const ending = new AbortController();
    const abort = (): void => ending.abort();
    const cancelTimer = clock.schedule(clock.now() + answerWithinMs, abort);
    this.#cancel = abort;
    const others = [...addresses()].filter(([id]) => id !== nodeId).slice(0, maxAsked);
    const urls = others.flatMap(([, { http }]) => http ?? []);
    // Ignore nodes without a valid response.
    const reports = await Promise.all(
      urls.map((url) => this.#askAt(url, ending.signal).catch(() => undefined)),
    );
    cancelTimer();
    if (this.#isClosed) return;
    const [newest] = reports
      .filter((report) => report !== undefined)
      .toSorted((a, b) => b.index - a.index);
    const isDone = newest !== undefined && newest.index > ownIndex() && onReport(newest);
    if (isDone || round + 1 === maxRounds) this.#cancel = undefined;
    else this.#schedule(round + 1);
  }

  async #askAt(from: string, signal: AbortSignal): Promise<MemberReport | undefined> {
    const { fetch, clusterName } = this.#parts;
    const response = await fetch(`${from}/v1/cluster/members?consistency=stale`, {
      signal,
      redirect: "error",
    });
    const {
      cluster,
      configurationIndex: index,
      committed,
      members,
    } = v.parse(aList, await response.json());
    if (cluster !== clusterName) return undefined;
    const valid = members.filter((member) => v.is(aMember, member));
    const addresses = valid.map(
      ({ id, http, peer }) => [id, { ...(peer && { peer }), ...(http && { http }) }] as const,
    );
    return { from, index, committed, members: new Map(addresses) };
  }
}
