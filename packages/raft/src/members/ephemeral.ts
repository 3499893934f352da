// The rules for ephemeral nodes, whose stores are in memory.
//
// 1. They never share a cluster with nodes that have disks. A majority with an ephemeral node could
//    lose a write that the nodes with disks have acknowledged as durable.
// 2. They stop when their cluster is lost. Without disks, a lost majority never returns, and the
//    data of a survivor would keep the empty nodes from bootstrapping. The platform restarts the
//    process with a new incarnation, so no earlier vote or acknowledgement counts for it.

import { QuorateError } from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import type { Condition } from "../api.ts";

/** This node, or the sender of an announcement. */
export type StorageKind = { readonly isEphemeral: boolean };

/** Much longer than an election or a restart, because a stop loses the data. */
const LEADERLESS_MS = 20_000;
/** A longer time between two reviews is a pause of this process. */
const MAX_STEP_MS = 1000;

export function hasSameStorage(one: StorageKind, other: StorageKind): boolean {
  return one.isEphemeral === other.isEphemeral;
}

/** The condition about a peer for which {@link hasSameStorage} is false. */
export function otherStorage(
  own: { readonly id: NodeId; readonly isEphemeral: boolean },
  peer: NodeId,
): Condition {
  const inMemory = own.isEphemeral ? own.id : peer;
  const onDisk = own.isEphemeral ? peer : own.id;
  return {
    code: "QUORATE_EPHEMERAL_MISMATCH",
    peer,
    detail:
      `${printable(inMemory)} is ephemeral, but ${printable(onDisk)} has a disk, ` +
      "so they cannot be in one cluster",
    hint:
      "set the option ephemeral on all nodes or on none. To change it, stop all old " +
      "nodes: the new ones then bootstrap an empty cluster",
  };
}

/** Limits the time for which an ephemeral node with data runs without a leader. */
export class LeaderlessLimit {
  #leaderlessMs = 0;
  #reviewedAtMs: number | undefined;

  /**
   * Throws `QUORATE_CLUSTER_CHANGED` at the limit. A pause of this process does not count, because
   * the other nodes may have been paused with it.
   */
  review(
    node: StorageKind & { readonly hasData: boolean },
    hasLeader: boolean,
    nowMs: number,
  ): void {
    if (!node.isEphemeral || !node.hasData || hasLeader) {
      this.#leaderlessMs = 0;
      this.#reviewedAtMs = undefined;
      return;
    }
    this.#leaderlessMs += Math.min(nowMs - (this.#reviewedAtMs ?? nowMs), MAX_STEP_MS);
    this.#reviewedAtMs = nowMs;
    if (this.#leaderlessMs >= LEADERLESS_MS) {
      throw clusterLost(`it has had no leader for ${LEADERLESS_MS / 1000} s`);
    }
  }
}

/** The error with which an ephemeral node stops. */
export function clusterLost(cause: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_CLUSTER_CHANGED",
    message: `this ephemeral node has lost its cluster: ${cause}`,
    hint:
      "restart the process: the empty node joins a running cluster, or bootstraps a new one. " +
      "If the data must survive, use a disk instead of the option ephemeral",
  });
}
