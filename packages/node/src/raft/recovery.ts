// Loads the state of a node at its start: identity, log and snapshot. A directory that was copied, swapped or taken from another
// cluster must not vote, so its identity is checked before the node sends any message.

import {
  type DurableStateMachine,
  QuorateError,
  type StoredSnapshot,
  type StoredState,
  type StoreIdentity,
} from "@quorate/contracts";
import type { EntryId, LogSummary, RestoredState } from "@quorate/core";
import type { RaftNodeOptions } from "./options.ts";
import { storeOutdated, writesLost } from "../errors.ts";
import { clusterIdInNotes, type Notes, parseNotes } from "../members/identity/notes.ts";
import { randomId, secureRandom } from "../members/identity/random-id.ts";
import { withNewRun } from "../members/identity/store-history.ts";
import { outlastEarlierPromise } from "./vote-promise.ts";

/** Where a node goes on. */
export type Recovered = {
  readonly identity: StoreIdentity;
  readonly restored: RestoredState;
  /** The last entry that is in the state machine. */
  readonly lastApplied: EntryId;
  /** Size of the latest snapshot; 0 without one. */
  readonly snapshotBytes: number;
  /** The notes, including the run that this start added. Already on disk. */
  readonly notes: Notes;
};

type Options = RaftNodeOptions<never, unknown, unknown>;

/** Reads log and snapshot, checks their owner and that they fit, and installs the snapshot. */
export async function recover(
  options: Options,
  machine: DurableStateMachine<never, unknown, unknown>,
): Promise<Recovered> {
  const { storage, random = secureRandom } = options;
  const stored = await storage.load();
  const { hardState, configurations } = stored;
  refuseForgottenTerm(stored);
  const snapshot = await machine.snapshots?.load();
  const identity = await claimIdentity(stored, snapshot, options);
  const previous = parseNotes(stored.notes);
  if (previous?.refusal !== undefined) throw storeOutdated(previous.refusal);
  if (previous?.lostWrites !== undefined) throw writesLost(previous.lostWrites);
  // An empty store may have adopted the id of a cluster that is gone, or may be a clone. If it
  // formed a cluster with that id, two clusters would have one id.
  const clusterId = clusterIdOf(stored, snapshot) ?? randomId(random);
  const history = withNewRun(previous?.history, random);
  const promiseMs = await outlastEarlierPromise(options, identity, previous?.promiseMs);
  const { incarnation } = identity;
  const notes = { peers: [], ...previous, clusterId, incarnation, history, promiseMs };
  // The new run is durable before peers learn of it, so that they can distinguish it from a start
  // on an older copy of the store.
  await storage.writeNotes(JSON.stringify(notes));
  if (snapshot === undefined) {
    refuseGap(stored.log.base.index, 0);
    const restored = {
      hardState,
      log: stored.log,
      configurations,
      applied: 0,
    };
    return { identity, restored, lastApplied: stored.log.base, snapshotBytes: 0, notes };
  }
  const { index, term, configuration, sizeBytes } = snapshot;
  refuseGap(stored.log.base.index, index);
  const log = logBehind(snapshot, stored.log);
  // A received snapshot may become durable before the leader's term does. The node cannot have voted in that term then.
  const raised = term > hardState.term ? { term, votedFor: undefined } : undefined;
  // Both calls begin at once: on a full disk, the compaction may free the space for the term.
  await Promise.all([
    raised && storage.write({ hardState: raised, entries: [] }),
    log === stored.log ? undefined : storage.compact(log.base),
  ]);
  await machine.install(snapshot);
  const kept = configurations.filter(
    (entry) => entry.index > log.base.index && entry.index <= log.lastIndex,
  );
  const restored = {
    hardState: raised ?? hardState,
    log,
    configuration,
    configurations: kept,
    applied: index,
  };
  return { identity, restored, lastApplied: { index, term }, snapshotBytes: sizeBytes, notes };
}

/**
 * Returns the id of the cluster whose data a store has; undefined if it has neither an entry nor a
 * snapshot. Throws if the id is lost, or if the snapshot is of another cluster than the log.
 */
export function clusterIdOf(
  stored: StoredState,
  snapshot: StoredSnapshot | undefined,
): string | undefined {
  if (stored.log.lastIndex === 0 && snapshot === undefined) return undefined;
  const clusterId = clusterIdInNotes(stored);
  if (clusterId === undefined) {
    const message =
      "corrupt store: it has data, but its notes with the cluster id are missing, " +
      "or belong to another store";
    throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message });
  }
  if (snapshot === undefined || snapshot.clusterId === clusterId) return clusterId;
  // The snapshot would replace the state of this cluster, and reach other members from here.
  throw new QuorateError({
    code: "QUORATE_CLUSTER_MISMATCH",
    message:
      `the snapshot at index ${snapshot.index} belongs to cluster ${snapshot.clusterId}, ` +
      `but the log beside it belongs to cluster ${clusterId}`,
    hint:
      "put this node's own snapshot back, or start it with an empty data directory while a " +
      "majority runs; to use the other snapshot, restore it as a new cluster",
    details: { clusterId, otherClusterId: snapshot.clusterId },
  });
}

/** A snapshot that the log does not reach replaces the log: the node stopped between storing it and cutting the log. */
export function logBehind({ index, term }: EntryId, log: LogSummary): LogSummary {
  return termAt(log, index) === term
    ? log
    : { base: { index, term }, lastIndex: index, termRuns: [] };
}

/** The term of an entry that is in the log, or of its base; undefined for others. */
export function termAt(
  { base, lastIndex, termRuns }: LogSummary,
  index: number,
): number | undefined {
  if (index === base.index) return base.term;
  if (index < base.index || index > lastIndex) return undefined;
  return termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term;
}

/** A server stores a term before any entry of it: one that knows no longer in which it voted could vote in it twice. */
function refuseForgottenTerm({ hardState, log }: StoredState): void {
  const lastTerm = log.termRuns.at(-1)?.term ?? log.base.term;
  if (lastTerm <= hardState.term) return;
  const message = `the log ends with an entry of term ${lastTerm}, but the store knows no later term than ${hardState.term}`;
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message,
    details: { lastTerm, term: hardState.term },
  });
}

/** Throws if the log begins behind what the snapshot contains. */
export function refuseGap(baseIndex: number, snapshotIndex: number): void {
  if (baseIndex <= snapshotIndex) return;
  const found = snapshotIndex === 0 ? "there is none" : `the latest ends at index ${snapshotIndex}`;
  const message = `the log begins after index ${baseIndex}, so a snapshot up to there is needed, but ${found}`;
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message,
    details: { baseIndex, snapshotIndex },
  });
}

/** Returns the identity of a loaded store. Initialises a new store, and rejects the store of another server or cluster. */
async function claimIdentity(
  stored: StoredState,
  snapshot: StoredSnapshot | undefined,
  options: Options,
) {
  const { clusterName, storage, random = secureRandom } = options;
  if (stored.identity === undefined) {
    checkFresh(stored, snapshot);
    const { nodeId = randomId(random) } = options;
    const identity = { clusterName, nodeId, incarnation: randomId(random) };
    await storage.initialise(identity);
    return identity;
  }
  checkIdentity(stored.identity, options);
  return stored.identity;
}

function checkIdentity(stored: StoreIdentity, claimed: Options): void {
  if (stored.clusterName !== claimed.clusterName) {
    throw new QuorateError({
      code: "QUORATE_CLUSTER_MISMATCH",
      message: `the store belongs to cluster "${stored.clusterName}", but this node is configured for cluster "${claimed.clusterName}"`,
      hint: "use another data directory, or the cluster name that the directory was made with",
      details: { stored: stored.clusterName, configured: claimed.clusterName },
    });
  }
  if (claimed.nodeId !== undefined && stored.nodeId !== claimed.nodeId) {
    throw new QuorateError({
      code: "QUORATE_NODE_MISMATCH",
      message: `the store belongs to node "${stored.nodeId}", but this node is configured as "${claimed.nodeId}"`,
      hint: "give each node its own data directory; two directories may have been swapped",
      details: { stored: stored.nodeId, configured: claimed.nodeId },
    });
  }
}

/** Returns true if a store has no term, no entry and no snapshot. */
export function isBlank(
  { log, hardState }: StoredState,
  snapshot: StoredSnapshot | undefined,
): boolean {
  return log.lastIndex === 0 && hardState.term === 0 && snapshot === undefined;
}

/** Throws unless a store without identity is empty: the origin of its entries would be unknown. */
function checkFresh(stored: StoredState, snapshot: StoredSnapshot | undefined): void {
  if (isBlank(stored, snapshot)) return;
  const { log } = stored;
  const message = `the store has ${snapshot ? "a snapshot" : `a log up to index ${log.lastIndex}`} but no identity`;
  throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message });
}
