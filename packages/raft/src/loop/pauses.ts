// Lets any node announce that it is about to block its event loop. Without that, the pause of a
// leader starts an election. So does the pause of a follower that the leader needs for its
// majority, because the leader then steps down (CheckQuorum).
//
// 1. The node adds its pause to its own timeouts. A leader's heartbeats add it to those of all.
// 2. A follower also tells its leader. While the leader has no majority without the pausing
//    followers, it treats their pauses as its own. At other times they must not delay a failover.
// 3. Each pause expires, so a node that dies in it leaves no long timeouts behind.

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
    peerCalls.handle(CALL_TYPE, (call, from) => this.#onCall(call, from));
  }

  /**
   * Announces that this node may be silent for the next `pauseMs`, in place of its previous
   * announcement. Resolves when the others know, or after an election timeout. Never rejects.
   */
  async announce(pauseMs: number): Promise<void> {
    await this.#tellOthers(Math.min(Math.ceil(pauseMs), MAX_PAUSE_MS));
    // The transport may still hold the messages of this turn.
    await new Promise<void>((resolve) => this.#loop.clock.defer(resolve));
  }

  end(): void {
    void this.#tellOthers(ENDED);
  }

  /** Sets a pause of this leader that lasts until the next call, or until the end of its term. */
  setStanding(ms: number): void {
    this.#standing = { ms, term: this.#loop.raft.term };
    this.#passToCore();
  }

  /** A follower whose leader has failed would take no turn in which its own pause could expire. */
  nextDeadline(): number {
    return this.#byNode.get(this.#loop.raft.options.id)?.expiresMs ?? Infinity;
  }

  perform({ confirmedReads }: Ready, nowMs: number): void {
    for (const round of this.#rounds) {
      const isConfirmed = confirmedReads.some(({ readId }) => readId === round.readId);
      const isOver = isConfirmed || nowMs >= round.deadlineMs || !this.#loop.raft.isLeader;
      if (!isOver) continue;
      this.#rounds.delete(round);
      round.resolve();
    }
    if (this.#byNode.size === 0) return;
    for (const [id, { expiresMs }] of this.#byNode) {
      if (nowMs >= expiresMs) this.#byNode.delete(id);
    }
    this.#passToCore();
  }

  stop(): void {
    this.#isStopped = true;
    for (const { resolve } of this.#rounds) resolve();
  }

  get #maxWaitMs(): number {
    return this.#loop.raft.options.timing.electionTimeoutMs[0];
  }

  async #tellOthers(ms: number): Promise<void> {
    if (this.#isStopped) return;
    const { id, leaderId } = this.#loop.raft.status();
    this.#record(id, ms);
    if (leaderId === id && ms !== ENDED) await this.#nextRound();
    if (leaderId === id || leaderId === undefined) return;
    const call = Uint8Array.of(CALL_TYPE, ...encodeJson(ms));
    // The leader may be in a pause of its own. It then finds the call afterwards.
    await this.#peerCalls.call(leaderId, call, { timeoutMs: this.#maxWaitMs }).catch(() => {});
  }

  #onCall(call: Uint8Array, from: NodeId): void {
    const ms = decodeJson(call.subarray(1), pauseSchema);
    if (typeof ms === "number") this.#record(from, ms);
  }

  #record(id: NodeId, ms: number): void {
    const nowMs = this.#loop.clock.now();
    if (ms === ENDED) this.#expireSoon(id, nowMs);
    else this.#byNode.set(id, { ms, sinceMs: nowMs, expiresMs: nowMs + ms });
    this.#passToCore();
    this.#loop.scheduleTurn();
  }

  /** The responses that the pause has delayed must arrive before the usual timeouts return. */
  #expireSoon(id: NodeId, nowMs: number): void {
    const pause = this.#byNode.get(id);
    if (pause === undefined) return;
    const [, maxTimeoutMs] = this.#loop.raft.options.timing.electionTimeoutMs;
    pause.expiresMs = nowMs + Math.min(nowMs - pause.sinceMs, maxTimeoutMs);
  }

  /** A read is confirmed when a majority has responded to heartbeats that left after it began. */
  #nextRound(): Promise<void> {
    const read = this.#loop.raft.readIndex();
    const readId = read.accepted ? read.readId : undefined;
    const deadlineMs = this.#loop.clock.now() + this.#maxWaitMs;
    return new Promise((resolve) => this.#rounds.add({ readId, deadlineMs, resolve }));
  }

  #passToCore(): void {
    const { raft, clock } = this.#loop;
    const isStanding = raft.isLeader && this.#standing.term === raft.term;
    const ids = this.#needsPausingPeers() ? [...this.#byNode.keys()] : [raft.options.id];
    const pausesMs = ids.map((id) => this.#byNode.get(id)?.ms ?? 0);
    raft.expectPause(Math.max(isStanding ? this.#standing.ms : 0, ...pausesMs), clock.now());
  }

  /** True at a leader whose other peers are too few for a majority, or have fallen silent. */
  #needsPausingPeers(): boolean {
    const { peers, configuration } = this.#loop.raft.status();
    const silent = peers.filter(({ silentMs }) => silentMs > this.#maxWaitMs / 2);
    const pausing = peers.filter(({ id }) => this.#byNode.has(id));
    const absent = new Set([...silent, ...pausing].map(({ id }) => id));
    const { voters, outgoing = [] } = configuration;
    return [voters, outgoing].some((ids) => {
      const lacksMajority = 2 * ids.filter((id) => absent.has(id)).length >= ids.length;
      return lacksMajority && pausing.some(({ id }) => ids.includes(id));
    });
  }
}
