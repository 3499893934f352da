// The leader compares the states of the voters by their hashes, and stops members whose state is wrong. Members that applied the
// same entries differ if a command used chance, a clock or a variable outside of the tables, or if a memory or a disk is faulty.
// It asks for hashes only when there is an index that was not compared, so an idle cluster sends nothing.
// Before a member stops, it compares the hashes of single entries with the others, to name the entry whose effects differed.

import { QuorateError } from "@quorate/contracts";
import { shape } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { EntryHash, StateHash } from "@quorate/state";
import { decodeJson, encodeJson } from "./json.ts";
import { callTypes } from "./peer-calls.ts";
import type { Member } from "./state-node.ts";
import { respondingVoters } from "./status.ts";

const INTERVAL_MS = 1000;
const TIMEOUT_MS = 1000;

const { listOf, number, object, optional, text, wholeNumber } = shape;
const logIndex = wholeNumber({ from: 1 });
const hashesShape = listOf(object<StateHash>({ index: logIndex, hash: text }));
const hashesQuestion = { type: callTypes.hashes, expected: hashesShape, timeoutMs: TIMEOUT_MS };
const entryHashesQuestion = {
  type: callTypes.entryHashes,
  expected: listOf(number),
  timeoutMs: TIMEOUT_MS,
};
const divergenceShape = object<Divergence>({
  nodeId: text,
  index: logIndex,
  hash: text,
  expectedHash: text,
  others: listOf(text),
  firstIndex: logIndex,
  equalIndex: optional(logIndex),
});

/** Compares the state of one node with those of its peers, as leader and as follower. */
export class StateComparison {
  readonly #parts: Member;
  /** The last index at which the state of each voter was correct. */
  readonly #equalUntil = new Map<NodeId, number>();
  /** The members of the last warning. */
  #warnedOf = "";
  #cancelTimer = (): void => {};

  constructor(parts: Member) {
    this.#parts = parts;
    parts.ending.signal.addEventListener("abort", () => this.#cancelTimer(), { once: true });
    this.#schedule();
  }

  /** Answers a message about hashes. Returns undefined for other messages. */
  answer(data: Uint8Array): Uint8Array | undefined {
    const { machine } = this.#parts;
    if (data[0] === callTypes.hashes) return encodeJson(machine.hashes);
    if (data[0] === callTypes.entryHashes) {
      const index = Number(decodeJson(data.subarray(1), logIndex) ?? 0);
      // At most 13 kB, which every transport carries.
      return encodeJson(machine.entryHashes(index).map(({ hash }) => hash));
    }
    if (data[0] !== callTypes.diverged) return undefined;
    // The shape was checked.
    const divergence = decodeJson(data.subarray(1), divergenceShape) as Divergence | undefined;
    if (divergence !== undefined) void this.#stopFollower(divergence);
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
      this.#parts.onWarning({
        type: "nodeWarning",
        code: "QUORATE_STATE_DIVERGED",
        detail: `the states of ${comparison.ids.join(", ")} differ at index ${comparison.index}, and no majority of the voters has the same state`,
        hint: "start the voters that are down: a majority decides which state is correct. If all are up, remove one of those named from the cluster, and add it again with an empty directory",
      });
    }
  }

  /** Asks a voter for its hashes. Without an answer there are none to compare. */
  async #reportOf(id: NodeId): Promise<StateReport> {
    return { id, hashes: (await this.#parts.peers.ask<StateHash[]>(id, hashesQuestion)) ?? [] };
  }

  async #stop(members: readonly Divergence[]): Promise<void> {
    const { id, peers, raft } = this.#parts;
    for (const divergence of members.filter(({ nodeId }) => nodeId !== id)) {
      const message = Uint8Array.of(callTypes.diverged, ...encodeJson(divergence));
      // A member that has stopped does not answer. One that has not received this is found again.
      peers.call(divergence.nodeId, message, { timeoutMs: TIMEOUT_MS }).catch(() => {});
    }
    const own = members.find(({ nodeId }) => nodeId === id);
    if (own === undefined) return;
    const entry = this.#findEntry(own);
    // If no member with a correct state takes over in time, the others elect a leader.
    await raft.transferLeadership(own.others[0]).catch(() => {});
    raft.fail(stateDiverged(own, await entry));
  }

  async #stopFollower(divergence: Divergence): Promise<void> {
    const { machine, raft } = this.#parts;
    const entry = await this.#findEntry(divergence);
    // The state may have been replaced by a snapshot since.
    if (hashAt(machine, divergence.index) === divergence.hash)
      raft.fail(stateDiverged(divergence, entry));
  }

  /** Returns the first entry whose effects differed here, unless this member or all correct ones lack the hash before it. */
  async #findEntry({ firstIndex, others }: Divergence): Promise<EntryHash | undefined> {
    const { machine, peers } = this.#parts;
    const own = machine.entryHashes(firstIndex);
    const question = { ...entryHashesQuestion, about: firstIndex };
    const answers = await Promise.all(others.map((id) => peers.ask<number[]>(id, question)));
    // All lists end at the same index.
    return own.findLast(({ hash }, at) =>
      answers.some((hashes) => hashes?.at(at - own.length) === hash),
    );
  }
}

/** The latest hashes of a voter. */
type StateReport = { readonly id: NodeId; readonly hashes: readonly StateHash[] };

/** A member with a wrong state, and how that is known. */
type Divergence = {
  readonly nodeId: NodeId;
  /** The index at which the states were compared. */
  readonly index: number;
  readonly hash: string;
  readonly expectedHash: string;
  /** Members with the expected hash. */
  readonly others: readonly NodeId[];
  /** The first index at which the states are known to differ. */
  readonly firstIndex: number;
  /** The last index before it at which they are known to be equal. */
  readonly equalIndex?: number;
};

type Comparison =
  | { readonly type: "equal"; readonly index: number; readonly ids: readonly NodeId[] }
  | { readonly type: "diverged"; readonly members: readonly Divergence[] }
  /** The states differ, but none of them is known to be correct. */
  | { readonly type: "undecided"; readonly index: number; readonly ids: readonly NodeId[] };

type Compared = StateReport & { readonly hash: string };

/**
 * Compares states at the latest index that most reports have; a member without a hash of it is left out. The state of a majority
 * of the voters is correct. If there is none although all voters have reported, it is the leader's, whose answers callers have seen.
 */
export function compareStates(
  reports: readonly StateReport[],
  { leaderId, voters }: { readonly leaderId: NodeId; readonly voters: number },
): Comparison {
  const index = commonIndex(reports);
  const compared = reports.flatMap((report) => {
    const hash = hashAt(report, index);
    return hash === undefined ? [] : [{ ...report, hash }];
  });
  const ids = compared.map(({ id }) => id);
  if (new Set(compared.map(({ hash }) => hash)).size < 2) return { type: "equal", index, ids };
  const agreeing = (hash: string) => compared.filter((other) => other.hash === hash);
  const majority = compared.find(({ hash }) => 2 * agreeing(hash).length > voters);
  // The others must remain a majority when a member stops, or it could not be rebuilt.
  const canLeaderDecide = compared.length === voters && voters > 2;
  const correct =
    majority ?? (canLeaderDecide ? compared.find(({ id }) => id === leaderId) : undefined);
  if (correct === undefined) return { type: "undecided", index, ids };
  const others = agreeing(correct.hash).map(({ id }) => id);
  const members = compared
    .filter(({ hash }) => hash !== correct.hash)
    .map((member) => ({ ...differenceOf(member, correct), index, others }));
  return { type: "diverged", members: majority === undefined ? members.slice(-1) : members };
}

/** Returns the latest of the indexes that most reports have. */
function commonIndex(reports: readonly StateReport[]): number {
  const counts = new Map<number, number>();
  for (const { index } of reports.flatMap(({ hashes }) => hashes))
    counts.set(index, (counts.get(index) ?? 0) + 1);
  const most = Math.max(...counts.values());
  return Math.max(...[...counts].filter(([, count]) => count === most).map(([index]) => index));
}

function differenceOf(member: Compared, correct: Compared): Omit<Divergence, "index" | "others"> {
  const shared = member.hashes.filter(({ index }) => hashAt(correct, index) !== undefined);
  const differing = shared.filter(({ index, hash }) => hashAt(correct, index) !== hash);
  const firstIndex = Math.min(...differing.map(({ index }) => index));
  const equalIndex = shared.findLast(({ index }) => index < firstIndex)?.index;
  const { id: nodeId, hash } = member;
  return {
    nodeId,
    hash,
    expectedHash: correct.hash,
    firstIndex,
    ...(equalIndex !== undefined && { equalIndex }),
  };
}

function hashAt({ hashes }: Pick<StateReport, "hashes">, wanted: number): string | undefined {
  return hashes.find(({ index }) => index === wanted)?.hash;
}

/** This node's state is not that of the other members. */
function stateDiverged(divergence: Divergence, entry: EntryHash | undefined): QuorateError {
  const { nodeId, index, hash, expectedHash, others, firstIndex, equalIndex } = divergence;
  const range =
    equalIndex === undefined
      ? `up to index ${firstIndex}`
      : `of index ${equalIndex + 1} to ${firstIndex}`;
  const cause =
    entry === undefined
      ? `an entry ${range}`
      : `the entry of index ${entry.index} (${entry.command})`;
  return new QuorateError({
    code: "QUORATE_STATE_DIVERGED",
    message: `the state of ${nodeId} is wrong: its hash at index ${index} is ${hash}, but that of ${others.join(", ")} is ${expectedHash}; the difference began with ${cause}`,
    details: {
      ...divergence,
      ...(entry && { entry: { index: entry.index, command: entry.command } }),
    },
  });
}
