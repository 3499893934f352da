// Loads the identity, the log and the snapshot of a node at its start.
//
// A directory that was copied, swapped or taken from another cluster must not vote. So the identity
// is checked before the node sends any message.

import {
  type DurableStateMachine,
  type Incident,
  QuorateError,
  type StoredSnapshot,
  type StoredState,
  type StoreIdentity,
} from "@quorate/contracts";
import { afterPredecessor } from "@quorate/contracts/adapter-kit";
import { inEmptyContext } from "@quorate/contracts/internal";
import type { EntryId, LogSummary, RestoredState } from "@quorate/core";
import { copyOfMember, storeOutdated, writesLost } from "../errors.ts";
import { clusterIdInMetadata, type Metadata, parseMetadata } from "../members/identity/metadata.ts";
import { randomId, secureRandom } from "../members/identity/random-id.ts";
import { withNewRun } from "../members/identity/store-history.ts";
import type { AnyNodeOptions } from "./options.ts";

/** The stored state from which a node continues. */
export type Recovered = {
  readonly identity: StoreIdentity;
  readonly restored: RestoredState;
  /** The last entry that is in the state machine. */
  readonly lastApplied: EntryId;
  /** The size of the latest snapshot, or 0 if there is none. */
  readonly snapshotBytes: number;
  /** The metadata, including the run that this start added. Already on disk. */
  readonly metadata: Metadata;
};

type Machine = DurableStateMachine<never, unknown, unknown>;

/** Loads the stores, checks that they belong to this node, and installs the snapshot. */
export async function recover(options: AnyNodeOptions, machine: Machine): Promise<Recovered> {
  const { snapshots } = machine;
  const stored = await loadWhenFree(options.storage, options);
  checkSavedTerm(stored);
  const snapshot = snapshots && (await loadWhenFree(snapshots, options));
  const identity = await claimIdentity(stored, snapshot, options);
  const metadata = await recordNewRun({ stored, snapshot, identity }, options);
  checkNoGap(stored.log.base.index, snapshot?.index ?? 0);
  if (snapshot === undefined) {
    const { hardState, log, configurations } = stored;
    const restored = { hardState, log, configurations, applied: 0 };
    return { identity, restored, lastApplied: log.base, snapshotBytes: 0, metadata };
  }
  const restored = await alignLogWithSnapshot(options.storage, stored, snapshot);
  await inEmptyContext(() => machine.install(snapshot));
  const { index, term, sizeBytes } = snapshot;
  return { identity, restored, lastApplied: { index, term }, snapshotBytes: sizeBytes, metadata };
}

function loadWhenFree<Content>(
  store: { load(): Promise<Content> },
  options: AnyNodeOptions,
): Promise<Content> {
  return afterPredecessor(() => store.load(), {
    clock: options.clock,
    onWaiting: (incident) => reportDuringStart(incident, options),
  });
}

function reportDuringStart(incident: Incident, options: AnyNodeOptions): void {
  const { monitor, onEvent } = options;
  const event = { type: "incident", ...incident } as const;
  monitor?.onEvent(event);
  onEvent?.(event);
}

type Loaded = {
  readonly stored: StoredState;
  readonly snapshot: StoredSnapshot | undefined;
  readonly identity: StoreIdentity;
};

/** Adds this run to the metadata and writes it. Throws if the metadata forbids a start. */
async function recordNewRun(loaded: Loaded, options: AnyNodeOptions): Promise<Metadata> {
  const { stored, snapshot, identity } = loaded;
  const { storage, random = secureRandom } = options;
  const previous = parseMetadata(stored.metadata);
  if (previous?.rejection !== undefined) throw storeOutdated(previous.rejection);
  if (previous?.originalAt !== undefined) throw copyOfMember(previous.originalAt);
  if (previous?.lostWrites !== undefined) throw writesLost(previous.lostWrites);
  // An empty store gets a new id at each start. It may have adopted the id of a cluster that is
  // gone, or may be a clone. If it bootstrapped a cluster with that id, two clusters would have one
  // id.
  const clusterId = clusterIdOf(stored, snapshot) ?? randomId(random);
  const history = withNewRun(previous?.history, random);
  const { incarnation } = identity;
  const descent = clusterId === previous?.clusterId ? previous.descent : undefined;
  const metadata = { peers: [], ...previous, clusterId, descent, incarnation, history };
  // The new run is durable before peers learn of it, so that they can distinguish it from a start
  // on an older copy of the store.
  await storage.writeMetadata(JSON.stringify(metadata));
  return metadata;
}

/**
 * Returns the state from which the core continues after the snapshot. If the node crashed just
 * after it had stored a snapshot of the leader, this completes the writes that should have
 * followed.
 */
async function alignLogWithSnapshot(
  storage: AnyNodeOptions["storage"],
  stored: StoredState,
  snapshot: StoredSnapshot,
): Promise<RestoredState> {
  const { index, term, configuration } = snapshot;
  const log = logAfterSnapshot(snapshot, stored.log);
  // A received snapshot may become durable before the leader's term does. The node then cannot have
  // voted in that term.
  const isTermBehind = stored.hardState.term < term;
  const hardState = isTermBehind ? { term, votedFor: undefined } : stored.hardState;
  // Both calls begin at once: on a full disk, the compaction may free the space for the term.
  await Promise.all([
    isTermBehind ? storage.write({ hardState, entries: [] }) : undefined,
    log === stored.log ? undefined : storage.compact(log.base),
  ]);
  const configurations = stored.configurations.filter(
    (entry) => entry.index > log.base.index && entry.index <= log.lastIndex,
  );
  return { hardState, log, configuration, configurations, applied: index };
}

/**
 * Returns the id of the cluster whose data a store has, or undefined if the store has neither an
 * entry nor a snapshot. Throws if the id is lost, or if snapshot and log are of different clusters.
 */
export function clusterIdOf(
  stored: StoredState,
  snapshot: StoredSnapshot | undefined,
): string | undefined {
  if (stored.log.lastIndex === 0 && snapshot === undefined) return undefined;
  const clusterId = clusterIdInMetadata(stored);
  if (clusterId === undefined) {
    const message =
      "corrupt store: it has data, but its metadata with the cluster id is missing, " +
      "or belong to another store";
    throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message });
  }
  if (snapshot === undefined || snapshot.clusterId === clusterId) return clusterId;
  // The snapshot would replace the state of this cluster, and reach other nodes from here.
  throw new QuorateError({
    code: "QUORATE_CLUSTER_MISMATCH",
    message:
      `the snapshot at index ${snapshot.index} belongs to cluster ${snapshot.clusterId}, ` +
      `but the log beside it belongs to cluster ${clusterId}`,
    hint:
      "put this node's own snapshot back, or move its data directory aside while a " +
      "majority runs; to use the other restore it as a new cluster, " +
      "which loses the writes of this cluster",
    details: { clusterId, otherClusterId: snapshot.clusterId },
  });
}

/**
 * Returns the log that is valid beside a snapshot. If the log does not contain the snapshot's last
 * entry, the snapshot replaces it: the node stopped between storing the snapshot and compacting.
 */
export function logAfterSnapshot({ index, term }: EntryId, log: LogSummary): LogSummary {
  return termAt(log, index) === term
    ? log
    : { base: { index, term }, lastIndex: index, termRuns: [] };
}

/** Returns the term of an entry in the log or of the log's base, and otherwise undefined. */
export function termAt(
  { base, lastIndex, termRuns }: LogSummary,
  index: number,
): number | undefined {
  if (index === base.index) return base.term;
  if (index < base.index || index > lastIndex) return undefined;
  return termRuns.findLast(({ firstIndex }) => firstIndex <= index)?.term;
}

/**
 * Throws `QUORATE_LOG_CORRUPT` if the log has an entry of a later term than the saved term.
 *
 * A node saves a term no later than the first entry of that term. So such a log means that the
 * saved term and vote were lost. If the node started, it could vote a second time in that term,
 * and the term could have two leaders.
 */
function checkSavedTerm({ hardState, log }: StoredState): void {
  const lastTerm = log.termRuns.at(-1)?.term ?? log.base.term;
  if (lastTerm <= hardState.term) return;
  const message =
    `corrupt store: the last entry has term ${lastTerm}, ` +
    `but the saved term is ${hardState.term}`;
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message,
    details: { lastTerm, term: hardState.term },
  });
}

/** Throws `QUORATE_LOG_CORRUPT` if entries are missing between the snapshot and the log. */
export function checkNoGap(baseIndex: number, snapshotIndex: number): void {
  if (baseIndex <= snapshotIndex) return;
  const found = snapshotIndex === 0 ? "there is none" : `the latest ends at index ${snapshotIndex}`;
  const message =
    `the log begins after index ${baseIndex}, ` +
    `so a snapshot up to there is needed, but ${found}`;
  throw new QuorateError({
    code: "QUORATE_LOG_CORRUPT",
    message,
    details: { baseIndex, snapshotIndex },
  });
}

/**
 * Returns the identity of a loaded store. Initialises a new store, and rejects the store of another
 * node or cluster.
 */
async function claimIdentity(
  stored: StoredState,
  snapshot: StoredSnapshot | undefined,
  options: AnyNodeOptions,
): Promise<StoreIdentity> {
  const { cluster: clusterName, storage, random = secureRandom } = options;
  if (stored.identity === undefined) {
    checkFresh(stored, snapshot);
    const { id: nodeId = randomId(random) } = options;
    const identity = { clusterName, nodeId, incarnation: randomId(random) };
    await storage.initialise(identity);
    return identity;
  }
  checkIdentity(stored.identity, options);
  return stored.identity;
}

function checkIdentity(stored: StoreIdentity, claimed: AnyNodeOptions): void {
  if (stored.clusterName !== claimed.cluster) {
    throw new QuorateError({
      code: "QUORATE_CLUSTER_MISMATCH",
      message:
        `the store belongs to cluster "${stored.clusterName}", ` +
        `but this node is configured for cluster "${claimed.cluster}"`,
      hint: "use another data directory, or the cluster name that the directory was made with",
      details: { stored: stored.clusterName, configured: claimed.cluster },
    });
  }
  if (claimed.id !== undefined && stored.nodeId !== claimed.id) {
    throw new QuorateError({
      code: "QUORATE_NODE_MISMATCH",
      message:
        `the store belongs to node "${stored.nodeId}", ` +
        `but this node is configured as "${claimed.id}"`,
      hint: "give each node its own data directory; two directories may have been swapped",
      details: { stored: stored.nodeId, configured: claimed.id },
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

/** Throws unless a store without an identity is empty. The origin of its data would be unknown. */
function checkFresh(stored: StoredState, snapshot: StoredSnapshot | undefined): void {
  if (isBlank(stored, snapshot)) return;
  const data = snapshot === undefined ? `a log up to index ${stored.log.lastIndex}` : "a snapshot";
  const message = `the store has ${data} but no identity`;
  throw new QuorateError({ code: "QUORATE_LOG_CORRUPT", message });
}
