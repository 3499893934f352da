// Lets any node announce that it is about to block its event loop. Without that, the pause of a
// leader starts an election. So does the pause of a follower that the leader needs for its
// majority, because the leader then steps down (CheckQuorum).
//
// A follower tells its leader. The leader adds the longest of all pauses to its own timeouts, and
// its heartbeats add it to those of the followers. Each announcement expires, so a node that dies
// in its pause leaves no long timeouts behind.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId, Ready } from "@quorate/core";
import { decodeJson, encodeJson } from "./json.ts";
import type { Loop } from "./loop.ts";
import type { PeerCalls } from "./peer-calls.ts";

/** See `peer-calls.ts`. */
const CALL_TYPE = 0x84;
/** Followers accept no longer pause from their leader either. */
const MAX_PAUSE_MS = 60_000;
/** A call has the length of a pause in ms, or this value. */
const ENDED = 0;
const pauseSchema = schema.wholeNumber({ from: 0, to: MAX_PAUSE_MS });

type Pause = { readonly ms: number; readonly sinceMs: number; expiresMs: number };
/** A wait for a round of heartbeats. It has no read if too many reads were waiting. */
type Round = {
  readonly readId: number | undefined;
  readonly deadlineMs: number;
  readonly resolve: () => void;
};

export class Pauses {
  readonly #loop: Loop;
  readonly #peerCalls: PeerCalls;
  readonly #byNode = new Map<NodeId, Pause>();
  readonly #rounds = new Set<Round>();
  /** See `RaftNode.expectPause`. */
  #standing = { ms: 0, term: 0 };
  #isStopped = false;

  constructor(loop: Loop, peerCalls: PeerCalls) {
    this.#loop = loop;
    this.#peerCalls = peerCalls;
    peerCalls.handle(CALL_TYPE, (call, from) => this.#respond(call, from));
  }

  /**
   * Announces that this node may be silent for the next `pauseMs`, in place of its previous
   * announcement. Resolves when a majority knows, or after an election timeout. Never rejects.
   */
  async announce(pauseMs: number): Promise<void> {
    await this.#tellLeader(Math.min(Math.ceil(pauseMs), MAX_PAUSE_MS));
    // The transport may still hold the messages of this turn.
    await new Promise<void>((resolve) => this.#loop.clock.defer(resolve));
  }

  end(): void {
    void this.#tellLeader(ENDED);
  }

  /** Sets a pause of this leader that lasts until the next call, or until the end of its term. */
  setStanding(ms: number): void {
    this.#standing = { ms, term: this.#loop.raft.term };
    this.#passToCore();
  }

  /** Needs no timer, because a leader takes a turn for each heartbeat. */
  perform({ confirmedReads }: Ready, nowMs: number): void {
    for (const round of this.#rounds) {
      const isConfirmed = confirmedReads.some(({ readId }) => readId === round.readId);
      const isOver = isConfirmed || nowMs >= round.deadlineMs || !this.#loop.raft.isLeader;
      if (!isOver) continue;
      this.#rounds.delete(round);
      round.resolve();
    }
    for (const [id, { expiresMs }] of this.#byNode) {
      if (nowMs < expiresMs) continue;
      this.#byNode.delete(id);
      this.#passToCore();
    }
  }

  stop(): void {
    this.#isStopped = true;
    for (const { resolve } of this.#rounds) resolve();
  }

  get #maxWaitMs(): number {
    return this.#loop.raft.options.timing.electionTimeoutMs[0];
  }

  async #tellLeader(ms: number): Promise<void> {
    const { id, leaderId } = this.#loop.raft.status();
    if (leaderId === undefined || this.#isStopped) return;
    if (leaderId === id) {
      await this.#onTold(id, ms);
      return;
    }
    const call = Uint8Array.of(CALL_TYPE, ...encodeJson(ms));
    // The leader may be in a pause of its own. It then finds the call afterwards.
    await this.#peerCalls.call(leaderId, call, { timeoutMs: this.#maxWaitMs }).catch(() => {});
  }

  async #respond(call: Uint8Array, from: NodeId): Promise<Uint8Array> {
    const ms = decodeJson(call.subarray(1), pauseSchema);
    if (typeof ms === "number") await this.#onTold(from, ms);
    return new Uint8Array(0);
  }

  async #onTold(id: NodeId, ms: number): Promise<void> {
    const nowMs = this.#loop.clock.now();
    if (ms === ENDED) {
      this.#expireSoon(id, nowMs);
      return;
    }
    this.#byNode.set(id, { ms, sinceMs: nowMs, expiresMs: nowMs + ms });
    this.#passToCore();
    await this.#nextRound(nowMs);
  }

  /** The responses that the pause has delayed must arrive before the usual timeouts return. */
  #expireSoon(id: NodeId, nowMs: number): void {
    const pause = this.#byNode.get(id);
    if (pause === undefined) return;
    const [, maxTimeoutMs] = this.#loop.raft.options.timing.electionTimeoutMs;
    pause.expiresMs = nowMs + Math.min(nowMs - pause.sinceMs, maxTimeoutMs);
  }

  /** A read is confirmed when a majority has responded to heartbeats that left after it began. */
  #nextRound(nowMs: number): Promise<void> {
    const read = this.#loop.raft.readIndex();
    const readId = read.accepted ? read.readId : undefined;
    const deadlineMs = nowMs + this.#maxWaitMs;
    return new Promise((resolve) => this.#rounds.add({ readId, deadlineMs, resolve }));
  }

  #passToCore(): void {
    const { raft, clock, scheduleTurn } = this.#loop;
    const standingMs = this.#standing.term === raft.term ? this.#standing.ms : 0;
    const announcedMs = Array.from(this.#byNode.values(), ({ ms }) => ms);
    raft.expectPause(Math.max(standingMs, ...announcedMs), clock.now());
    scheduleTurn();
  }
}
