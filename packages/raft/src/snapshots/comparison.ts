// Detects a non-deterministic `StateMachine` by having the leader compare every member's state.
// Raft only guarantees that the logs match, so a state machine that reads the clock, for example,
// would silently end up in a different state on each node.
//
// 1. The leader sends its last log index to each member. No member can have applied beyond that
//    index yet.
// 2. Each member applies entries up to that index and responds with a digest of its `snapshot`
//    output. See digests.ts.
// 3. If the digests differ, the leader raises a condition. This never stops a node, because a
//    correct state machine might serialize the same state in different ways.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Condition } from "../api.ts";
import { decodeJson, encodeJson } from "../messaging/json.ts";
import type { Chore } from "../loop/housekeeping.ts";
import type { Loop } from "../loop/loop.ts";
import type { PeerCalls } from "../messaging/peer-calls.ts";
import { type Digest, type DigestParts, Digests, digestSchema } from "./digests.ts";

/** The first byte of a digest request. See `peer-calls.ts`. */
const CALL_TYPE = 0x83;
const AFTER_ELECTION_MS = 1000;
const INTERVAL_MS = 5000;
/**
 * How long to wait for a member's digest. If a member is down, comparing the others is delayed by
 * this long.
 */
const TIMEOUT_MS = 3000;

type Response = { readonly id: NodeId; readonly digest: Digest | undefined };
type Difference = { readonly condition: Condition; readonly ids: readonly NodeId[] };

export class Comparison implements Chore {
  readonly digests: Digests;
  readonly #loop: Loop;
  readonly #peerCalls: PeerCalls;
  #dueMs: number;
  #difference: Difference | undefined;

  constructor(loop: Loop, peerCalls: PeerCalls, parts: DigestParts) {
    this.digests = new Digests(loop, parts);
    this.#loop = loop;
    this.#peerCalls = peerCalls;
    this.#dueMs = loop.clock.now() + AFTER_ELECTION_MS;
    peerCalls.handle(CALL_TYPE, (call) => this.#respond(call));
  }

  get conditions(): readonly Condition[] {
    return this.#difference === undefined ? [] : [this.#difference.condition];
  }

  /**
   * Starts a comparison if one is due. This doesn't need its own timer, because a leader with peers
   * runs its loop on every heartbeat.
   */
  afterReady(_ready: unknown, nowMs: number): void {
    if (!this.#loop.raft.isLeader) {
      this.#difference = undefined;
      this.#dueMs = nowMs + AFTER_ELECTION_MS;
    } else if (!this.isIdle(nowMs)) {
      this.#dueMs = nowMs + INTERVAL_MS;
      void this.#compare();
    }
  }

  isIdle(nowMs: number): boolean {
    return !this.#loop.raft.isLeader || nowMs < Math.max(this.#dueMs, this.digests.pausedUntilMs);
  }

  async #compare(): Promise<void> {
    const { raft } = this.#loop;
    const { id: ownId, lastIndex: index, peers } = raft.status();
    if (peers.length === 0) {
      this.#difference = undefined;
      return;
    }
    // If snapshots are too slow here, don't block the peers too, since they run the same code.
    if (this.digests.checkTooSlow()) return;
    const ofPeers = peers.map(({ id }) => this.#request(id, index));
    const own = { id: ownId, digest: await this.digests.requestAt(index) };
    const responses = [own, ...(await Promise.all(ofPeers))];
    if (raft.isLeader) this.#evaluate(index, responses);
  }

  async #request(id: NodeId, index: number): Promise<Response> {
    const call = Uint8Array.of(CALL_TYPE, ...encodeJson(index));
    try {
      const response = await this.#peerCalls.call(id, call, { timeoutMs: TIMEOUT_MS });
      // This cast is safe because the value has been validated against the schema.
      return { id, digest: decodeJson(response, digestSchema) as Digest | undefined };
    } catch {
      return { id, digest: undefined };
    }
  }

  async #respond(call: Uint8Array): Promise<Uint8Array> {
    const index = decodeJson(call.subarray(1), schema.count);
    const digest = typeof index === "number" ? await this.digests.requestAt(index) : undefined;
    return encodeJson(digest ?? null);
  }

  #evaluate(index: number, responses: readonly Response[]): void {
    const previous = this.#difference;
    // If a node was involved in the previous mismatch and didn't respond this time, assume that its
    // state could still be different.
    const unchecked = responses
      .filter(({ id, digest }) => digest === undefined && previous?.ids.includes(id))
      .map(({ id }) => id);
    const groups = groupByDigest(responses);
    if (groups.size <= 1) {
      if (unchecked.length === 0) this.#difference = undefined;
      return;
    }
    const condition = snapshotsDiffer(index, groups);
    this.#difference = { condition, ids: unchecked.concat(...groups.values()) };
    if (previous === undefined) this.#loop.publish({ type: "condition", ...condition });
  }
}

/** Groups nodes by digest. The keys are human-readable descriptions of each digest. */
function groupByDigest(responses: readonly Response[]): ReadonlyMap<string, readonly NodeId[]> {
  const groups = new Map<string, NodeId[]>();
  for (const { id, digest } of responses) {
    if (digest === undefined) continue;
    const description = `${digest.sizeBytes} bytes with checksum ${digest.checksum}`;
    const others = groups.get(description) ?? [];
    groups.set(description, [...others, id].toSorted());
  }
  return groups;
}

function snapshotsDiffer(index: number, groups: ReadonlyMap<string, readonly NodeId[]>): Condition {
  const found = Array.from(groups, ([description, ids]) => `${ids.join(", ")}: ${description}`);
  return {
    code: "QUORATE_SNAPSHOTS_DIFFER",
    detail:
      `state machine snapshots differ between nodes at index ${index} (${found.join("; ")}). ` +
      "Either the states have diverged, or `snapshot()` serializes the same state in different " +
      "ways",
    hint:
      "If the nodes run different releases, each must apply every command identically or throw. " +
      "Make sure that `apply()` only depends on its commands, not on the clock, random numbers " +
      "or other input, and that `snapshot()` and `restore()` cover the entire state. Without a " +
      "snapshot store, the state machine must start out empty. Before restarting any node, " +
      'read "Fix nodes whose states differ" in the state machine guide. If only the ' +
      "serialization differs, sort the output or set `compareSnapshots: false`",
  };
}
