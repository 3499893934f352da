// Lets a follower request two facts that only the leader has: the summary of its election, and the
// reasons for which it refuses writes.

import { shape } from "@quorate/contracts/internal";
import { encodeJson } from "../raft/json.ts";
import { ask, callTypes } from "../raft/peer-calls.ts";
import type { Member } from "../state/member.ts";
import { type ElectionCompleted, electionReasons } from "./elections.ts";
import { healthOf } from "./health.ts";

type Report = {
  readonly election: ElectionCompleted | undefined;
  readonly refusals: readonly string[];
};

const TIMEOUT_MS = 800;
/**
 * The delay before a follower requests the summary, which exists only after the leader's first
 * commit. The delay doubles with each attempt.
 */
const DELAY_MS = { first: 50, last: 6400 };

const { listOf, object, oneOf, optional, text, wholeNumber } = shape;
const count = wholeNumber({ from: 0 });
const electionShape = object<ElectionCompleted>({
  type: oneOf("electionCompleted"),
  term: count,
  leaderId: text,
  reason: oneOf(...electionReasons),
  previousLeaderId: optional(text),
  silentMs: count,
  rounds: count,
  asked: listOf(text),
  votes: listOf(text),
  refusals: listOf(object<ElectionCompleted["refusals"][number]>({ from: text, reason: text })),
  startedAtMs: count,
  wonAtMs: count,
  committedAtMs: count,
  pauseMs: count,
});
const reportShape = object<Report>({ election: optional(electionShape), refusals: listOf(text) });

/** Requests reports while this member follows, and responds with them while it leads. */
export class LeaderReports {
  readonly #member: Member;
  #cancelTimer = (): void => {};

  constructor(member: Member) {
    this.#member = member;
    const unsubscribe = member.monitor.history.subscribe((event) => {
      if (event.type === "leaderChanged") this.#requestElection(DELAY_MS.first);
    });
    member.ending.signal.addEventListener("abort", () => {
      unsubscribe();
      this.#cancelTimer();
    });
    this.#requestElection(DELAY_MS.first);
  }

  /** Answers a request for the report. Returns undefined for other calls. */
  answer(data: Uint8Array): Uint8Array | undefined {
    return data[0] === callTypes.leaderReport ? encodeJson(this.#ownReport()) : undefined;
  }

  /** Resolves with the leader's report, or with undefined if no leader responds. */
  async request(): Promise<Report | undefined> {
    const { raft, peers, monitor } = this.#member;
    const { id, leaderId } = raft.currentStatus();
    if (leaderId === undefined) return undefined;
    if (leaderId === id) return this.#ownReport();
    const request = { type: callTypes.leaderReport, expected: reportShape, timeoutMs: TIMEOUT_MS };
    const report = await ask<Report>(peers, { to: leaderId, ...request });
    if (report?.election !== undefined) monitor.record(report.election);
    return report;
  }

  #ownReport(): Report {
    const { problems } = healthOf(this.#member);
    const refusals = problems.filter(({ refusesWrites }) => refusesWrites === true);
    return {
      election: this.#member.monitor.lastElection,
      refusals: refusals.map(({ detail }) => detail),
    };
  }

  #requestElection(delayMs: number): void {
    const { raft, clock, monitor } = this.#member;
    const { id, leaderId = id, term } = raft.currentStatus();
    if (leaderId === id || monitor.lastElection?.term === term || delayMs > DELAY_MS.last) return;
    this.#cancelTimer();
    this.#cancelTimer = clock.schedule(clock.now() + delayMs, () => {
      void this.request().then(() => this.#requestElection(2 * delayMs));
    });
  }
}
