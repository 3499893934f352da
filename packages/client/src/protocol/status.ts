// The node status that's reported to clients and operators.

import type { StateLimits } from "@quorate/state";

/** One node's view of itself and the cluster. */
export type StatusReport = {
  /** The cluster name, which isn't necessarily unique. */
  readonly cluster: string;
  /**
   * The randomly generated cluster ID, or null if the node is empty and hasn't joined a cluster
   * yet.
   */
  readonly clusterId: string | null;
  readonly id: string;
  readonly role: string;
  readonly term: number;
  /** The leader's ID, or null if this node doesn't know of a leader. */
  readonly leader: string | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastIndex: number;
  readonly firstIndex: number;
  /** A hash of the replicated state, which is the same on all nodes with the same `lastApplied`. */
  readonly stateHash: string;
  /** This node's state limits, such as `keyWindowMs`. They only apply while it's the leader. */
  readonly limits: StateLimits;
  readonly members: readonly {
    readonly id: string;
    readonly voter: boolean;
    /** The member's peer, HTTP and client addresses, as recorded in the log. */
    readonly addresses: {
      readonly peer?: string;
      readonly http?: string;
      readonly client?: string;
    };
    /**
     * The highest log index that the member is known to have persisted. Only reported by the
     * leader.
     */
    readonly matchIndex?: number;
    /** The time since the member last responded, in ms. Only reported by the leader. */
    readonly lastContactMs?: number;
  }[];
};

/** The result of a leadership transfer. */
export type Transferred = { readonly leaderId: string; readonly term: number };
