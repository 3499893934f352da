// The leader compares the states of the voters while they change, and stops members whose state is wrong. It asks for hashes
// only when there is an index that was not compared, so an idle cluster sends nothing, and writes cost nothing.

import type { Clock } from "@quorate/contracts";
import { shape } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { ReplicatedState, StateHash } from "@quorate/state";
import type { NodeWarning } from "./api.ts";
import { compareStates, type Divergence, type StateReport } from "./divergence.ts";
import { stateDiverged } from "./errors.ts";
import { parseAnswer, type PeerCalls } from "./peer-calls.ts";
import { undecidedDivergence } from "./problems.ts";
import type { RaftNode } from "./raft-node.ts";
import { respondingVoters } from "./status.ts";

export type StateComparisonParts = {
  readonly id: NodeId;
  readonly machine: Pick<ReplicatedState, "hashes">;
  readonly raft: Pick<RaftNode<never, unknown, unknown>, "currentStatus" | "transferLeadership" | "fail">;
  readonly peers: Pick<PeerCalls, "call">;
  readonly clock: Clock;
  /** Aborted when the node ends. */
  readonly ending: Pick<AbortController, "signal">;
  readonly onWarning: (warning: NodeWarning) => void;
};

const INTERVAL_MS = 1000;
const TIMEOUT_MS = 1000;

/** The first byte of a message: no entry of the log begins with it. */
const messageType = { hashes: 0x01, diverged: 0x02 };

const { listOf, object, optional, text, wholeNumber } = shape;
const index = wholeNumber({ from: 1 });
const hashesShape = listOf(object<StateHash>({ index, hash: text }));
const divergenceShape = object<Divergence>({
  nodeId: text,
  index,
  hash: text,
  expectedHash: text,
  others: listOf(text),
  firstIndex: index,
  equalIndex: optional(index),
});

/** Compares the state of one node with those of its peers, as leader and as follower. */
export class StateComparison {
  readonly #parts: StateComparisonParts;
  /** The last index at which the state of each voter was correct. */
  readonly #equalUntil = new Map<NodeId, number>();
  /** The members of the last warning. */
  #warnedOf = "";
  #cancelTimer = (): void => {};

  constructor(parts: StateComparisonParts) {
    this.#parts = parts;
    parts.ending.signal.addEventListener("abort", () => this.#cancelTimer(), { once: true });
    this.#schedule();
  }

  /** Answers a message of the leader. Returns undefined for the messages of others. */
  answer(data: Uint8Array): Uint8Array | undefined {
    const { machine, raft } = this.#parts;
    if (data[0] === messageType.hashes) return new TextEncoder().encode(JSON.stringify(machine.hashes));
    if (data[0] !== messageType.diverged) return undefined;
    // The shape was checked.
    const divergence = parseAnswer(data.subarray(1), divergenceShape) as Divergence | undefined;
    // The state may have been replaced by a snapshot since.
    const isCurrent = machine.hashes.some((one) => one.index === divergence?.index && one.hash === divergence.hash);
    if (divergence !== undefined && isCurrent) raft.fail(stateDiverged(divergence));
    return new Uint8Array(0);
  }

  #schedule(): void {
    const { clock, raft } = this.#parts;
    if (raft.currentStatus().state !== "running") return;
    this.#cancelTimer = clock.schedule(clock.now() + INTERVAL_MS, () => {
      void this.#compare().finally(() => this.#schedule());
    });
  }

  async #compare(): Promise<void> {
    const { id, machine, raft } = this.#parts;
    const status = raft.currentStatus();
    const { voters, outgoing } = status.configuration;
    const latestIndex = machine.hashes.at(-1)?.index;
    const isDeciding = status.role === "leader" && voters.includes(id) && outgoing === undefined;
    if (!isDeciding || latestIndex === undefined) return;
    const others = respondingVoters(status, TIMEOUT_MS);
    if (others.every((peer) => (this.#equalUntil.get(peer) ?? 0) >= latestIndex)) return;
    const reports = await Promise.all(others.map((peer) => this.#reportOf(peer)));
    const { role, term } = raft.currentStatus();
    if (role !== "leader" || term !== status.term) return;
    const own = { id, hashes: machine.hashes };
    const comparison = compareStates([own, ...reports], { leaderId: id, voters: voters.length });
    if (comparison.type === "equal") {
      for (const member of comparison.ids) this.#equalUntil.set(member, comparison.index);
      this.#warnedOf = "";
    } else if (comparison.type === "diverged") await this.#stop(comparison.members);
    else if (this.#warnedOf !== String(comparison.ids)) {
      this.#warnedOf = String(comparison.ids);
      this.#parts.onWarning(undecidedDivergence(comparison));
    }
  }

  /** Asks a voter for its hashes. Without an answer there are none to compare. */
  async #reportOf(id: NodeId): Promise<StateReport> {
    const question = Uint8Array.of(messageType.hashes);
    const answer = await this.#parts.peers.call(id, question, { timeoutMs: TIMEOUT_MS }).catch(() => undefined);
    // The shape was checked.
    const hashes = answer && (parseAnswer(answer, hashesShape) as readonly StateHash[] | undefined);
    return { id, hashes: hashes ?? [] };
  }

  async #stop(members: readonly Divergence[]): Promise<void> {
    const { id, peers, raft } = this.#parts;
    for (const divergence of members.filter(({ nodeId }) => nodeId !== id)) {
      const body = new TextEncoder().encode(JSON.stringify(divergence));
      // A member that has stopped does not answer. One that has not received this is found again.
      peers
        .call(divergence.nodeId, Uint8Array.of(messageType.diverged, ...body), { timeoutMs: TIMEOUT_MS })
        .catch(() => {});
    }
    const own = members.find(({ nodeId }) => nodeId === id);
    if (own === undefined) return;
    // If no member with a correct state takes over in time, the others elect a leader.
    await raft.transferLeadership(own.others[0]).catch(() => {});
    raft.fail(stateDiverged(own));
  }
}
