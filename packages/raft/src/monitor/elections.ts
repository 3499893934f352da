// Summarizes an election on its winner: why it started, who voted, and how long writes paused.
//
// A node knows only when it has lost its own leader. That is not always when writes paused:
//
// - The node alone was cut off, and the leader went on with the others.
// - The leader had lost its majority, and still sent heartbeats for a while.
// - The node was not running.
//
// So the summary has a pause only if the end of the leader has a time, and a majority confirms it.

import type { Message, NodeId } from "@quorate/core";
import type { NodeEvent } from "../api.ts";

/**
 * Why a node started an election:
 *
 * - `start`: it has had no leader since its start.
 * - `leaderSilent`: its leader has stopped sending.
 * - `leaderDisconnected`: the connection to its leader has closed.
 * - `steppedDown`: it was the leader, and has given up.
 * - `transfer`: its leader has transferred the leadership to it.
 */
export const electionReasons = [
  "start",
  "leaderSilent",
  "leaderDisconnected",
  "steppedDown",
  "transfer",
] as const;

/**
 * One election, as its winner measured it. Times that end in `AtMs` are milliseconds since 1970 on
 * the winner's clock.
 */
export type ElectionCompleted = {
  readonly type: "electionCompleted";
  readonly term: number;
  readonly leaderId: NodeId;
  readonly reason: (typeof electionReasons)[number];
  readonly previousLeaderId?: NodeId | undefined;
  /**
   * The term of the previous leader, or 0 in the first election. The winner has seen no leader of
   * the terms in between. Absent if the winner has had no leader since its restart.
   */
  readonly previousTerm?: number | undefined;
  /** True for the first election of a cluster, which needs the votes of all voters. */
  readonly isFirst?: boolean | undefined;
  /** The time without a leader before the winner first requested votes. */
  readonly silentMs: number;
  /** The number of the winner's attempts. A pre-vote and the vote that follows it count once. */
  readonly rounds: number;
  /** The nodes from which the winner has requested a vote. */
  readonly asked: readonly NodeId[];
  /** The first majority. It includes the winner unless its disk was slower than the others. */
  readonly votes: readonly NodeId[];
  /** The latest rejection of each voter, even if that voter granted its vote later. */
  readonly rejections: readonly { readonly from: NodeId; readonly reason: string }[];
  /** When the connection to the previous leader closed. Absent if a heartbeat was overdue first. */
  readonly disconnectedAtMs?: number | undefined;
  readonly startedAtMs: number;
  readonly wonAtMs: number;
  /** When the first entry of the term was committed. */
  readonly committedAtMs: number;
  /**
   * How long writes paused: from `disconnectedAtMs` or the transfer until `committedAtMs`. Absent
   * if neither happened, or if the winner's first attempt found no majority without a leader.
   */
  readonly pauseMs?: number | undefined;
  /**
   * When the reporting node had no leader, on its own clock: from the last sign of its previous
   * leader, or from its start. Absent if the node has started after the election.
   */
  readonly leaderless?: { readonly fromMs: number; readonly untilMs: number } | undefined;
  /**
   * How far the clock of the reporting node is ahead of the winner's clock. Absent if the
   * difference is too small to be measured.
   */
  readonly clockOffsetMs?: number | undefined;
};

/** A usual delay of a message, or of the end of a killed process's connections. */
const JITTER_MS = 50;

type Campaign = {
  readonly startedMs: number;
  readonly rejections: Map<NodeId, string>;
  /** The voters that had no leader either when they responded to the first attempt. */
  readonly witnesses: Set<NodeId>;
  rounds: number;
  isPreVote: boolean;
  victory?: { readonly term: number; readonly votes: readonly NodeId[]; readonly atMs: number };
};

/**
 * Follows the elections of one node. All times are from its monotonic clock. `withOwnView` uses
 * only public fields: see `Readings` in monitor.ts.
 */
export class Elections {
  /** The rounds that this node started, by reason. */
  readonly rounds: Record<ElectionCompleted["reason"], number> = {
    start: 0,
    leaderSilent: 0,
    leaderDisconnected: 0,
    steppedDown: 0,
    transfer: 0,
  };
  /** The time of the last contact with a leader, or of the start. */
  contactMs: number;
  /** The id of this node. A random id is set only when the node has loaded its store. */
  id: NodeId;
  leaderTerm: number | undefined;
  /** The period that ended when this node found the leader of its latest term. */
  leaderless = { fromMs: 0, untilMs: 0 };
  readonly #asked = new Set<NodeId>();
  #reason: ElectionCompleted["reason"] = "start";
  #leaderId: NodeId | undefined;
  /** The time between heartbeats that the leader has announced. */
  #nextWithinMs = 0;
  #disconnectedMs: number | undefined;
  /** When a message of the leader last came late. */
  #lateMs = -Infinity;
  #isLogEmpty = true;
  #campaign: Campaign | undefined;

  constructor(id: NodeId, nowMs: number) {
    this.id = id;
    this.contactMs = nowMs;
  }

  /** Keeps Vue from wrapping this object in a proxy, which has no private fields. */
  get [Symbol.toStringTag](): string {
    return "Elections";
  }

  onSent(message: Message): void {
    if (message.type === "voteRequest") this.#asked.add(message.to);
  }

  onReceived(message: Message, nowMs: number): void {
    const { type, from } = message;
    if (this.#campaign !== undefined) return;
    // On a leader, the contact is the latest response of a follower.
    if (type === "heartbeatResponse") this.contactMs = nowMs;
    if (from !== this.#leaderId) return;
    if (type !== "heartbeatRequest" && type !== "appendRequest" && type !== "timeoutNow") return;
    if (this.#isHeartbeatOverdue(nowMs)) this.#lateMs = nowMs;
    this.contactMs = nowMs;
    this.#disconnectedMs = undefined;
    if (type === "heartbeatRequest") {
      this.#nextWithinMs = message.nextWithinMs ?? this.#nextWithinMs;
    }
    if (type === "timeoutNow") this.#reason = "transfer";
  }

  onEvent(event: NodeEvent, nowMs: number): void {
    switch (event.type) {
      case "started":
        this.#isLogEmpty = event.lastIndex === 0;
        break;
      case "peerDisconnected":
        if (event.peer === this.#leaderId) this.#onLeaderDisconnected(nowMs);
        break;
      case "electionStarted":
        this.#onStarted(event, nowMs);
        break;
      case "voteReceived":
        this.#onVote(event);
        break;
      case "electionWon":
        if (this.#campaign !== undefined) {
          this.#campaign.victory = { term: event.term, votes: event.votes.toSorted(), atMs: nowMs };
        }
        break;
      case "leaderChanged":
        if (event.leaderId !== undefined && event.leaderId !== this.id) {
          if (event.term !== this.leaderTerm) this.#endLeaderless(nowMs);
          this.#follow({ id: event.leaderId, term: event.term }, nowMs);
        }
        break;
      case "steppedDown":
        this.#follow({ id: this.id, term: event.term }, this.contactMs);
        break;
      default:
        break;
    }
  }

  /** Returns the summary if this is the first commit after a won election. */
  onCommit(nowMs: number, wallClock: () => number): ElectionCompleted | undefined {
    if (this.#campaign?.victory === undefined) return undefined;
    const { startedMs, rounds, rejections, witnesses, victory } = this.#campaign;
    const offsetMs = wallClock() - nowMs;
    const wallTimeOf = (atMs: number): number => Math.round(offsetMs + atMs);
    const disconnectedMs = this.#disconnectedMs;
    const isFirst = this.#isLogEmpty && this.#leaderId === undefined;
    const pausedMs = this.#reason === "transfer" ? this.contactMs : disconnectedMs;
    const isConfirmed = witnesses.size >= victory.votes.length;
    const election: ElectionCompleted = {
      type: "electionCompleted",
      term: victory.term,
      leaderId: this.id,
      reason: this.#reason,
      previousLeaderId: this.#leaderId,
      previousTerm: isFirst ? 0 : this.leaderTerm,
      isFirst,
      silentMs: Math.round(startedMs - this.contactMs),
      rounds,
      asked: [...this.#asked].toSorted(),
      votes: victory.votes,
      rejections: [...rejections].map(([from, reason]) => ({ from, reason })),
      disconnectedAtMs: disconnectedMs === undefined ? undefined : wallTimeOf(disconnectedMs),
      startedAtMs: wallTimeOf(startedMs),
      wonAtMs: wallTimeOf(victory.atMs),
      committedAtMs: wallTimeOf(nowMs),
      pauseMs: isConfirmed && pausedMs !== undefined ? Math.round(nowMs - pausedMs) : undefined,
    };
    this.#endLeaderless(victory.atMs);
    this.#follow({ id: this.id, term: victory.term }, nowMs);
    return election;
  }

  /** Adds this node's own time without a leader to a summary. `offsetMs` gives its wall clock. */
  withOwnView(election: ElectionCompleted, offsetMs: number): ElectionCompleted {
    const fromMs = Math.round(offsetMs + this.leaderless.fromMs);
    const untilMs = Math.round(offsetMs + this.leaderless.untilMs);
    const { term, committedAtMs, clockOffsetMs = 0 } = election;
    const wasPresent = term === this.leaderTerm && fromMs <= committedAtMs + clockOffsetMs;
    return { ...election, leaderless: wasPresent ? { fromMs, untilMs } : undefined };
  }

  #endLeaderless(untilMs: number): void {
    this.leaderless = { fromMs: this.#disconnectedMs ?? this.contactMs, untilMs };
  }

  /**
   * An idle leader sends few heartbeats, so its last message can be much older than its failure.
   * The end of its connection dates the failure, unless a heartbeat was already overdue: a frozen
   * leader keeps its connection for a while. Neither does it if it comes right after a late
   * message: a node that was frozen itself reads old heartbeats and the end all at once.
   */
  #onLeaderDisconnected(nowMs: number): void {
    const followsStall = nowMs <= this.#lateMs + JITTER_MS;
    if (this.#isHeartbeatOverdue(nowMs) || followsStall || this.#campaign !== undefined) return;
    this.#disconnectedMs ??= nowMs;
  }

  #isHeartbeatOverdue(nowMs: number): boolean {
    return nowMs > this.contactMs + this.#nextWithinMs + JITTER_MS;
  }

  #onVote({ from, reason }: Extract<NodeEvent, { type: "voteReceived" }>): void {
    if (this.#campaign === undefined) return;
    const { rounds, rejections, witnesses } = this.#campaign;
    if (reason !== undefined) rejections.set(from, reason);
    if (rounds === 1 && reason !== "hearsLeader") witnesses.add(from);
  }

  #onStarted(event: Extract<NodeEvent, { type: "electionStarted" }>, nowMs: number): void {
    if (event.isDisconnected === true && this.#reason === "leaderSilent") {
      this.#reason = "leaderDisconnected";
    }
    this.#campaign ??= {
      startedMs: nowMs,
      rejections: new Map(),
      witnesses: new Set([this.id]),
      rounds: 0,
      isPreVote: false,
    };
    // A vote that follows a pre-vote continues the same round.
    if (event.preVote || !this.#campaign.isPreVote) {
      this.#campaign.rounds += 1;
      this.rounds[this.#reason] += 1;
    }
    this.#campaign.isPreVote = event.preVote;
  }

  /** Ends the campaign, and sets the reason that the next election will have by default. */
  #follow(leader: { readonly id: NodeId; readonly term: number }, contactMs: number): void {
    this.#leaderId = leader.id;
    this.leaderTerm = leader.term;
    this.#reason = leader.id === this.id ? "steppedDown" : "leaderSilent";
    this.#disconnectedMs = undefined;
    this.contactMs = contactMs;
    this.#campaign = undefined;
    this.#asked.clear();
  }
}
