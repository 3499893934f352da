// Lets a follower request the facts that only the leader has: the summary of its election, its
// conditions, and the state of each member.

import { schema } from "@quorate/contracts/adapter-kit";
import { type ElectionCompleted, healthOf, type MemberHealth, type Condition } from "@quorate/raft";
import { electionReasons, encodeJson } from "@quorate/raft/internal";
import { ask, callTypes } from "../peer-calls.ts";
import type { NodeParts } from "./node-parts.ts";

/** The cluster as its leader sees it. It has no points in time, so clocks need not agree. */
export type LeaderView = {
  readonly id: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly tolerates: number;
  /** A node that has not responded for this long is `silent`. */
  readonly contactTimeoutMs: number;
  readonly members: readonly Omit<MemberHealth, "lastError">[];
  readonly conditions: readonly Condition[];
};

type Report = {
  readonly election: ElectionCompleted | undefined;
  /** Absent if the sender no longer leads. */
  readonly view?: LeaderView | undefined;
  /** The sender's clock, in milliseconds since 1970. */
  readonly timeMs?: number | undefined;
};

const TIMEOUT_MS = 800;
/**
 * The delay before a follower requests the summary, which exists only after the leader's first
 * commit. The delay doubles with each attempt.
 */
const DELAY_MS = { first: 50, last: 6400 };

const { flag, listOf, number, object, oneOf, optional, text, wholeNumber } = schema;
const count = wholeNumber({ from: 0 });
const electionSchema = object<ElectionCompleted>({
  type: oneOf("electionCompleted"),
  term: count,
  leaderId: text,
  reason: oneOf(...electionReasons),
  previousLeaderId: optional(text),
  previousTerm: optional(count),
  isFirst: optional(flag),
  silentMs: count,
  rounds: count,
  asked: listOf(text),
  votes: listOf(text),
  rejections: listOf(object<ElectionCompleted["rejections"][number]>({ from: text, reason: text })),
  disconnectedAtMs: optional(count),
  startedAtMs: count,
  wonAtMs: count,
  committedAtMs: count,
  pauseMs: optional(count),
  leaderless: optional(object({ fromMs: number, untilMs: number })),
  clockOffsetMs: optional(number),
});
const memberSchema = object<LeaderView["members"][number]>({
  id: text,
  voter: flag,
  state: text,
  matchIndex: optional(count),
  lastContactMs: optional(number),
  roundTripMs: optional(number),
});
const conditionSchema = object<Condition>({
  code: text,
  reason: optional(text),
  detail: text,
  hint: optional(text),
  peer: optional(text),
  rejectsWrites: optional(flag),
  lacksInitialVoters: optional(flag),
  rivals: optional(listOf(text)),
});
const viewSchema = object<LeaderView>({
  id: text,
  term: count,
  commitIndex: count,
  tolerates: count,
  contactTimeoutMs: number,
  members: listOf(memberSchema),
  conditions: listOf(conditionSchema),
});
const reportSchema = object<Report>({
  election: optional(electionSchema),
  view: optional(viewSchema),
  timeMs: optional(number),
});

/** Requests reports while this node follows, and responds with them while it leads. */
export class LeaderReports {
  readonly #parts: NodeParts;
  /** The requests in flight, by the id of the leader. */
  readonly #requests = new Map<string, Promise<Report | undefined>>();
  #cancelTimer = (): void => {};

  constructor(parts: NodeParts) {
    this.#parts = parts;
    const unsubscribe = parts.monitor.history.subscribe((event) => {
      if (event.type === "leaderChanged") this.#requestElection(DELAY_MS.first);
    });
    parts.ending.signal.addEventListener("abort", () => {
      unsubscribe();
      this.#cancelTimer();
    });
    this.#requestElection(DELAY_MS.first);
  }

  /** Responds to `request` of another node. */
  respond(): Uint8Array {
    return encodeJson(this.#ownReport());
  }

  /**
   * Resolves with the leader's report, or with undefined if no leader responds. Concurrent callers
   * share one request, so that the leader's load does not grow with the number of open pages.
   */
  async request(): Promise<Report | undefined> {
    const { id, leaderId } = this.#parts.raft.currentStatus();
    if (leaderId === undefined) return undefined;
    if (leaderId === id) return this.#ownReport();
    const inFlight = this.#requests.get(leaderId);
    if (inFlight !== undefined) return inFlight;
    const request = this.#requestFrom(leaderId).finally(() => this.#requests.delete(leaderId));
    this.#requests.set(leaderId, request);
    return request;
  }

  async #requestFrom(leaderId: string): Promise<Report | undefined> {
    const { peers, monitor } = this.#parts;
    const request = { type: callTypes.leaderReport, expected: reportSchema, timeoutMs: TIMEOUT_MS };
    const sentAtMs = monitor.wallClock();
    const report = await ask<Report>(peers, { to: leaderId, ...request });
    if (report?.election === undefined) return report;
    const clockOffsetMs = clockOffsetOf(report, { sentAtMs, receivedAtMs: monitor.wallClock() });
    monitor.record({ ...report.election, clockOffsetMs });
    return report;
  }

  #ownReport(): Report {
    const { raft, monitor } = this.#parts;
    const { id, term, commitIndex, contactTimeoutMs } = raft.currentStatus();
    const { conditions, tolerates, ...health } = healthOf(this.#parts);
    const members = health.members.map(({ lastError: _lastError, ...member }) => member);
    const view = { id, term, commitIndex, contactTimeoutMs, members, conditions };
    return {
      election: monitor.lastElection,
      view: tolerates === undefined ? undefined : { ...view, tolerates },
      timeMs: monitor.wallClock(),
    };
  }

  #requestElection(delayMs: number): void {
    const { raft, clock, monitor } = this.#parts;
    const { id, leaderId = id, term } = raft.currentStatus();
    if (leaderId === id || monitor.lastElection?.term === term || delayMs > DELAY_MS.last) return;
    this.#cancelTimer();
    this.#cancelTimer = clock.schedule(clock.now() + delayMs, () => {
      void this.request().then(() => this.#requestElection(2 * delayMs));
    });
  }
}

/**
 * Returns how far this node's clock is ahead of the clock of the report's election. The report was
 * written between request and response, so any time in between proves no difference.
 */
function clockOffsetOf(
  { timeMs, election }: Report,
  { sentAtMs, receivedAtMs }: { readonly sentAtMs: number; readonly receivedAtMs: number },
): number | undefined {
  // The sender's own offset is set if it reports the election of another node.
  const senderOffsetMs = election?.clockOffsetMs;
  if (timeMs === undefined || (timeMs >= sentAtMs && timeMs <= receivedAtMs)) return senderOffsetMs;
  return Math.round((sentAtMs + receivedAtMs) / 2 - timeMs) + (senderOffsetMs ?? 0);
}
