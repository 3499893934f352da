// Loads the state of a node at its start: identity, log and snapshot. A directory that was copied, swapped or taken from another
// cluster must not vote, so its identity is checked before the node sends any message.

import {
  type LogStorage,
  QuorateError,
  type Random,
  type StoredSnapshot,
  type StoredState,
  type StoreIdentity,
} from "@quorate/contracts";
import {
  type Configuration,
  decodeConfiguration,
  type EntryId,
  type LogSummary,
  type NodeId,
  type RestoredState,
} from "@quorate/core";
import type { RaftNodeOptions } from "./api.ts";
import { readSnapshot } from "./snapshots.ts";
import { type StoreNotes, withNewRun } from "./store-history.ts";

/** Where a node goes on. */
export type Recovered = {
  readonly identity: StoreIdentity;
  readonly restored: RestoredState;
  /** The last entry that is in the state machine. */
  readonly lastApplied: EntryId;
  /** Size of the latest snapshot; 0 without one. */
  readonly snapshotBytes: number;
  /** Those of this start, durable. */
  readonly notes: StoreNotes;
};

type Options = RaftNodeOptions<never, unknown, unknown>;

/** Reads log and snapshot, checks whose they are and that they fit together, and restores the state machine. */
export async function recover<Query, Answer, Result>(
  options: RaftNodeOptions<Query, Answer, Result>,
): Promise<Recovered> {
  const stored = await options.storage.load();
  refuseForgottenTerm(stored);
  const snapshot = await options.snapshots?.store.load();
  const identity = await claimIdentity(stored, { ...options, snapshotConfiguration: snapshot?.configuration });
  const notes = await beginRun(stored, options);
  if (snapshot === undefined || options.snapshots === undefined) {
    refuseGap(stored.log.base.index, 0);
    const { hardState, log, configurations } = stored;
    const { configuration } = identity;
    const restored = { hardState, log, configuration, configurations, applied: 0 };
    return { identity, restored, lastApplied: log.base, snapshotBytes: 0, notes };
  }
  refuseGap(stored.log.base.index, snapshot.index);
  const log = await logBehind(snapshot, stored, options.storage);
  options.stateMachine.restore(await readSnapshot(options.snapshots.store));
  const { index, term, configuration } = snapshot;
  const configurations = stored.configurations.filter((entry) => entry.index > log.base.index);
  const kept = configurations.filter((entry) => entry.index <= log.lastIndex);
  const restored = { hardState: stored.hardState, log, configuration, configurations: kept, applied: index };
  return { identity, restored, lastApplied: { index, term }, snapshotBytes: snapshot.sizeBytes, notes };
}

/** Stores a new run before peers learn of it, so that they can distinguish it from a start on an older copy of the store. */
async function beginRun({ notes }: StoredState, { storage, random = Math.random }: Options): Promise<StoreNotes> {
  // The storage vouches that this is what a node wrote.
  const begun = withNewRun(notes === undefined ? undefined : (JSON.parse(notes) as StoreNotes), random);
  await storage.writeNotes(JSON.stringify(begun));
  return begun;
}

/** A snapshot that the log does not reach replaces the log: the node stopped between storing it and cutting the log. */
async function logBehind(
  { index, term }: StoredSnapshot,
  { log }: StoredState,
  storage: Options["storage"],
): Promise<LogSummary> {
  if (termAt(log, index) === term) return log;
  await storage.compact({ index, term });
  return { base: { index, term }, lastIndex: index, termRuns: [] };
}

/** The term of an entry that is in the log, or of its base; undefined for others. */
export function termAt({ base, lastIndex, termRuns }: LogSummary, index: number): number | undefined {
  if (index === base.index) return base.term;
  if (index < base.index || index > lastIndex) return undefined;
  return termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term;
}

/** A server stores a term before any entry of it: one that knows no longer in which it voted could vote in it twice. */
function refuseForgottenTerm({ hardState, log }: StoredState): void {
  const lastTerm = log.termRuns.at(-1)?.term ?? log.base.term;
  if (lastTerm <= hardState.term) return;
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message: `the log ends with an entry of term ${lastTerm}, but the store knows no later term than ${hardState.term}`,
    hint: "its term and vote were lost: do not start from it; remove the data directory and let the other servers bring this one up to date",
    details: { lastTerm, term: hardState.term },
  });
}

/** Throws if the log begins behind what the snapshot contains. */
export function refuseGap(baseIndex: number, snapshotIndex: number): void {
  if (baseIndex <= snapshotIndex) return;
  const found = snapshotIndex === 0 ? "there is none" : `the latest ends at index ${snapshotIndex}`;
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message: `the log begins after index ${baseIndex}, so a snapshot up to there is needed, but ${found}`,
    hint: "do not start from it: remove the data directory and let the other servers bring this one up to date",
    details: { baseIndex, snapshotIndex },
  });
}

type Claim = {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly configuration: Configuration;
  readonly joins?: boolean;
};

type Context = {
  readonly storage: LogStorage;
  readonly random?: Random;
  /** The configuration of the latest snapshot, if there is one. */
  readonly snapshotConfiguration: Configuration | undefined;
};

/** Returns the identity of a loaded store. Initialises a new store, and rejects the store of another server or cluster. */
async function claimIdentity(stored: StoredState, claim: Claim & Context): Promise<StoreIdentity> {
  if (stored.identity !== undefined) {
    checkIdentity(stored.identity, claim);
    checkMembers(stored, claim);
    return stored.identity;
  }
  checkFresh(stored);
  const identity = newIdentity(claim, claim.random ?? Math.random);
  await claim.storage.initialise(identity);
  return identity;
}

function newIdentity({ clusterId, nodeId, configuration }: Claim, random: Random): StoreIdentity {
  return { clusterId, nodeId, configuration, incarnation: newIncarnation(random) };
}

/** A name for a store that no other store has. */
export function newIncarnation(random: Random): string {
  const digits = () =>
    Math.floor(random() * 2 ** 32)
      .toString(16)
      .padStart(8, "0");
  return digits() + digits();
}

function checkIdentity(stored: StoreIdentity, claimed: Claim): void {
  if (stored.clusterId !== claimed.clusterId) {
    throw new QuorateError({
      code: "QUORATE_CLUSTER_MISMATCH",
      message: `the store belongs to cluster "${stored.clusterId}", but this node is configured for cluster "${claimed.clusterId}"`,
      hint: "use another data directory, or the cluster name that the directory was made with",
      details: { stored: stored.clusterId, configured: claimed.clusterId },
    });
  }
  if (stored.nodeId !== claimed.nodeId) {
    throw new QuorateError({
      code: "QUORATE_NODE_MISMATCH",
      message: `the store belongs to node "${stored.nodeId}", but this node is configured as "${claimed.nodeId}"`,
      hint: "give each node its own data directory; two directories may have been swapped",
      details: { stored: stored.nodeId, configured: claimed.nodeId },
    });
  }
}

/** The options may name the founders, as ever, or the members that the log has come to. */
function checkMembers({ identity, configurations }: StoredState, claim: Claim & Context): void {
  if (identity === undefined || claim.joins === true) return;
  const lastEntry = configurations.at(-1);
  const latest = lastEntry === undefined ? claim.snapshotConfiguration : decodeConfiguration(lastEntry);
  const inStore = members(identity.configuration);
  const inOptions = members(claim.configuration);
  if (inStore === inOptions || (latest !== undefined && members(latest) === inOptions)) return;
  const now = latest === undefined || members(latest) === inStore ? "" : ` and has ${members(latest)} now`;
  throw new QuorateError({
    code: "QUORATE_MEMBERS_MISMATCH",
    message: `the cluster was formed with ${inStore}${now}, but the configuration names ${inOptions}`,
    hint: "name the same members as at the first start: those of a running cluster are changed through its leader, not here",
    details: { stored: identity.configuration, configured: claim.configuration },
  });
}

function members({ voters, learners }: Configuration): string {
  const list = (ids: readonly NodeId[]) => ids.toSorted().join(", ");
  return learners.length === 0 ? list(voters) : `${list(voters)} and learners ${list(learners)}`;
}

/** Throws unless a store without identity is empty: the origin of its entries would be unknown. */
function checkFresh(stored: StoredState): void {
  if (stored.log.lastIndex === 0 && stored.hardState.term === 0) return;
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message: `the store has a log up to index ${stored.log.lastIndex} but no identity`,
    hint: "its identity was lost: do not start from it; remove the directory and let the other servers bring this one up to date",
  });
}
