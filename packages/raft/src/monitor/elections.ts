// Summarizes an election from the winner's point of view: why it started, who voted and how long
// writes were paused.
//
// A node only knows when it lost contact with its own leader, which isn't always when writes
// paused. For example:
//
// - Only this node was partitioned, and the leader carried on with the others.
// - The leader had lost its majority but kept sending heartbeats for a while.
// - This node wasn't running.
//
// The summary therefore only includes a pause if we know when the previous leader stopped and a
// majority confirms that it was gone.

import type { Message, NodeId } from "@quorate/core";
import type { NodeEvent } from "../api.ts";

/**
 * Why a node started an election:
 *
 * - `start`: it hasn't had a leader since it started.
 * - `leaderSilent`: it stopped hearing from its leader.
 * - `leaderDisconnected`: the connection to its leader closed.
 * - `steppedDown`: it was the leader and stepped down.
 * - `transfer`: its leader transferred leadership to it.
 */
export const electionReasons = [
  "start",
  "leaderSilent",
  "leaderDisconnected",
  "steppedDown",
  "transfer",
] as const;

/**
 * An election, as measured by its winner. Fields ending in `AtMs` are Unix times in milliseconds on
 * the winner's clock.
 */
export type ElectionCompleted = {
  readonly type: "electionCompleted";
  readonly term: number;
  readonly leaderId: NodeId;
  readonly reason: (typeof electionReasons)[number];
  readonly previousLeaderId?: NodeId | undefined;
  /**
   * The previous leader's term, or 0 for the first election. The winner didn't see a leader in any
   * of the terms in between. Absent if the winner hasn't had a leader since it restarted.
   */
  readonly previousTerm?: number | undefined;
  /** True for a cluster's first election, which needs a vote from every voter. */
  readonly isFirst?: boolean | undefined;
  /** How long the winner went without a leader before it first requested votes. */
  readonly silentMs: number;
  /** How many attempts the winner needed. A pre-vote and the vote that follows it count as one. */
  readonly rounds: number;
  /** The nodes that the winner asked for a vote. */
  readonly asked: readonly NodeId[];
  /**
   * The voters that formed the first majority. This includes the winner unless its disk was slower
   * than the others'.
   */
  readonly votes: readonly NodeId[];
  /** Each voter's most recent rejection, even if it granted its vote later. */
  readonly rejections: readonly { readonly from: NodeId; readonly reason: string }[];
  /**
   * When the connection to the previous leader closed. Absent if a heartbeat was already overdue by
   * then.
   */
  readonly disconnectedAtMs?: number | undefined;
  readonly startedAtMs: number;
  readonly wonAtMs: number;
  /** When the new term's first entry was committed. */
  readonly committedAtMs: number;
  /**
   * How long writes were paused, from `disconnectedAtMs` or the leadership transfer until
   * `committedAtMs`. Absent if there was no disconnect or transfer, or if the winner's first
   * attempt didn't find a majority that was also leaderless.
   */
  readonly pauseMs?: number | undefined;
  /**
   * The period during which the reporting node had no leader, on its own clock. It begins when the
   * connection to the previous leader closed or, failing that, when the node last heard from that
   * leader or started. Absent if the node started after the election.
   */
  readonly leaderless?: { readonly fromMs: number; readonly untilMs: number } | undefined;
  /**
   * How far the reporting node's clock is ahead of the winner's. Absent if the difference is too
   * small to measure.
   */
  readonly clockOffsetMs?: number | undefined;
};

/** The typical delay before a message arrives or a killed process's connections close. */
const JITTER_MS = 50;

type Campaign = {
  readonly startedMs: number;
  readonly rejections: Map<NodeId, string>;
  /** The voters that were also leaderless when they responded to the first attempt. */
  readonly witnesses: Set<NodeId>;
  rounds: number;
  isPreVote: boolean;
  victory?: { readonly term: number; readonly votes: readonly NodeId[]; readonly atMs: number };
};

/**
 * Tracks a node's elections. All times are from its monotonic clock. `withOwnView` must only use
 * public fields (see `Readings` in monitor.ts).
 */
export class Elections {
  /** The number of election rounds that this node has started, by reason. */
  readonly rounds: Record<ElectionCompleted["reason"], number> = {
    start: 0,
    leaderSilent: 0,
    leaderDisconnected: 0,
    steppedDown: 0,
    transfer: 0,
  };
  /** When this node last heard from a leader, or when it started if it never has. */
  contactMs: number;
  /** This node's ID. A random ID isn't set until the node has loaded its store. */
  id: NodeId;
  leaderTerm: number | undefined;
  /** The leaderless period that ended when this node found the leader for its latest term. */
  leaderless = { fromMs: 0, untilMs: 0 };
  readonly #asked = new Set<NodeId>();
  #reason: ElectionCompleted["reason"] = "start";
  #leaderId: NodeId | undefined;
  /** The heartbeat interval that the leader last announced. */
  #nextWithinMs = 0;
  #disconnectedMs: number | undefined;
  /** When a message from the leader last arrived late. */
  #lateMs = -Infinity;
  #isLogEmpty = true;
  #campaign: Campaign | undefined;

  constructor(id: NodeId, nowMs: number) {
    this.id = id;
    this.contactMs = nowMs;
  }

  /**
   * Stops Vue from wrapping this object in a proxy, which would break access to its private fields.
   */
  get [Symbol.toStringTag](): string {
    return "Elections";
  }

  onSent(message: Message): void {
    if (message.type === "voteRequest") this.#asked.add(message.to);
  }

  onReceived(message: Message, nowMs: number): void {
    const { type, from } = message;
    if (this.#campaign !== undefined) return;
    // A leader counts its latest response from any follower as its last contact.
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

  /** Returns the election summary if this is the first commit since this node won. */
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

  /**
   * Adds this node's own leaderless period to an election summary. `offsetMs` converts its
   * monotonic times to wall-clock times.
   */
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
   * Uses the disconnect as the time of the leader's failure. An idle leader rarely sends
   * heartbeats, so its last message can be much older than that.
   *
   * There are two cases where the disconnect time is misleading. If a heartbeat was already
   * overdue, the leader may have been frozen for a while with its connection still open. If the
   * disconnect comes right after a late message, this node may have been frozen itself, and is now
   * reading the old heartbeats and the disconnect all at once.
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
    // A vote that follows a pre-vote is part of the same round.
    if (event.preVote || !this.#campaign.isPreVote) {
      this.#campaign.rounds += 1;
      this.rounds[this.#reason] += 1;
    }
    this.#campaign.isPreVote = event.preVote;
  }

  /** Ends the campaign and sets the default reason for the next election. */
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
