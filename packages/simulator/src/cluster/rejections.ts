// Decides whether a node is right to reject its store. Many faults give a node a store that it must
// not use, and the node must then stop. Any other rejection violates the property "unexpected
// stop".

import type { Configuration } from "@quorate/contracts";
import type { ObservedNode } from "../checkers/checker.ts";
import type { Disk } from "../ports/disk.ts";
import type { LogImage } from "../ports/log-image.ts";
import type { ReachedCounters } from "../world/reached.ts";

/** A node with its disk, and with the members in its options. */
type StoreOwner = ObservedNode & { readonly disk: Disk; readonly list: Configuration };

type FailedStart = {
  readonly code: string | undefined;
  /** True if the process was started with the name of another cluster. */
  readonly hasWrongName: boolean;
};

/** Returns the counter for a start that had to fail. Returns undefined for any other failure. */
export function classifyFailedStart(
  node: StoreOwner,
  { code, hasWrongName }: FailedStart,
): keyof ReachedCounters | undefined {
  const isCorrupt = code === "QUORATE_LOG_CORRUPT" || code === "QUORATE_SNAPSHOT_CORRUPT";
  if (isCorrupt && node.disk.isCorrupted) return "corruptionRejected";
  if (code === "QUORATE_CLUSTER_MISMATCH" && hasWrongName) return "identityRejected";
  if (code === "QUORATE_NODE_MISMATCH" && hasClonedStore(node)) return "clonesRejected";
  if (code === "QUORATE_STORE_OUTDATED" && mayBeOutdated(node)) return "oldCopiesRejected";
  return undefined;
}

/** Returns true if the node's disk has the store of another node. */
export function hasClonedStore({ id, durable }: ObservedNode): boolean {
  return (durable.identity?.nodeId ?? id) !== id;
}

/** Returns true if the store is an older copy now, or may have been one in an earlier life. */
export function mayBeOutdated({ disk, incarnation }: StoreOwner): boolean {
  return disk.isOutdated || disk.lost.some((old) => old.identity?.incarnation === incarnation);
}

/** Returns true if most servers in the node's list have, or once had, data of another cluster. */
export function mayBeOutvoted(node: StoreOwner, nodes: readonly ObservedNode[]): boolean {
  const { voters } = node.list;
  const isOther = (store: LogImage) => store.hasData && store.clusterId !== node.clusterId;
  const others = nodes.filter(
    ({ id, stores }) => id !== node.id && voters.includes(id) && stores.some(isOther),
  );
  return 2 * others.length > voters.length;
}
