// Decides whether a node was right to reject its store. Many faults give a node a store that's
// unsafe to use, and the node is then required to stop. Any other rejection is reported as an
// "unexpected stop" violation.

import type { Configuration } from "@quorate/contracts";
import type { ObservedNode } from "../checkers/checker.ts";
import type { Disk } from "../ports/disk.ts";
import type { LogImage } from "../ports/log-image.ts";
import type { ReachedCounters } from "../world/reached.ts";

/** A node, along with its disk and the member list it was started with. */
type StoreOwner = ObservedNode & { readonly disk: Disk; readonly list: Configuration };

type FailedStart = {
  readonly code: string | undefined;
  /** True if the process was started with another cluster's name. */
  readonly hasWrongName: boolean;
};

/**
 * If the start was expected to fail, returns the counter to increment. Returns undefined for an
 * unexpected failure.
 */
export function classifyFailedStart(
  node: StoreOwner,
  { code, hasWrongName }: FailedStart,
): keyof ReachedCounters | undefined {
  const isCorrupt = code === "QUORATE_LOG_CORRUPT" || code === "QUORATE_SNAPSHOT_CORRUPT";
  if (isCorrupt && node.disk.isCorrupted) return "corruptionRejected";
  if (code === "QUORATE_CLUSTER_MISMATCH" && hasWrongName) return "identityRejected";
  if (code === "QUORATE_NODE_MISMATCH" && hasClonedStore(node)) return "clonesRejected";
  const hasLostEntries = node.disk.durable.parsedMetadata.rejection?.lastIndex !== undefined;
  const isOutdated = code === (hasLostEntries ? "QUORATE_LOG_CORRUPT" : "QUORATE_STORE_OUTDATED");
  if (isOutdated && mayBeOutdated(node)) return "oldCopiesRejected";
  return undefined;
}

/** Returns true if the node's disk contains another node's store. */
export function hasClonedStore({ id, durable }: ObservedNode): boolean {
  return (durable.identity?.nodeId ?? id) !== id;
}

/**
 * Returns true if the store is currently an outdated copy, or could have been one at some earlier
 * point.
 */
export function mayBeOutdated({ disk, incarnation }: StoreOwner): boolean {
  return disk.isOutdated || disk.lost.some((old) => old.identity?.incarnation === incarnation);
}

/**
 * Returns true if most of the servers in the node's member list hold, or used to hold, data from a
 * different cluster.
 */
export function mayBeOutvoted(node: StoreOwner, nodes: readonly ObservedNode[]): boolean {
  const { voters } = node.list;
  const isOther = (store: LogImage) => store.hasData && store.clusterId !== node.clusterId;
  const others = nodes.filter(
    ({ id, stores }) => id !== node.id && voters.includes(id) && stores.some(isOther),
  );
  return 2 * others.length > voters.length;
}
