// The rules of membership that depend on where a node keeps its votes and its log. A node gets one
// set of rules at its start. The set for stores in memory is in ephemeral.ts.
//
// Nodes with different kinds of storage never share a cluster. A majority with a store in memory
// could lose a write that the nodes with disks have acknowledged as durable.

import type { QuorateError } from "@quorate/contracts";

export type StorageKind = "disk" | "memory";

/** One of two clusters that could serve the same callers. See forks/rivals.ts. */
type Rival = { readonly clusterId: string; readonly configurationIndex: number };

export type StorageRules = {
  readonly kind: StorageKind;
  /**
   * True if an empty node may only lack its volume, so that its data still exists. Such nodes need
   * `bootstrapUntil` beyond loopback, and wait for each node with data that they have met.
   */
  readonly mayLackVolume: boolean;
  /** Returns true if this node's cluster must suspend itself for an equally large rival. */
  yieldsTo(rival: Rival, own: Rival): boolean;
  /** Returns the error with which this node stops if most of its peers are in another cluster. */
  outvoted(wrongDisk: QuorateError): QuorateError;
  /** Called in each review. Throws if this node must not wait for a leader any longer. */
  checkLeaderless(isLeaderless: boolean, nowMs: number): void;
};

export const diskRules: StorageRules = {
  kind: "disk",
  mayLackVolume: true,
  // Only an operator knows which disks have the right data, so both sides yield.
  yieldsTo: () => true,
  outvoted: (wrongDisk) => wrongDisk,
  // The majority may return with its disks at any time.
  checkLeaderless: () => {},
};
