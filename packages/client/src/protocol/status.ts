// The status of a node, as clients and operators see it.

import type { StateLimits } from "@quorate/state";

/** One node's view of itself and of the cluster. */
export type StatusReport = {
  /** The name of the cluster. Several clusters may have the same name. */
  readonly cluster: string;
  /** The random id of the cluster; null while the node is empty and belongs to no cluster. */
  readonly clusterId: string | null;
  readonly id: string;
  readonly role: string;
  readonly term: number;
  /** The id of the leader; null if none is known. */
  readonly leader: string | null;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly lastIndex: number;
  readonly firstIndex: number;
  /** Equal on all nodes with the same `lastApplied`. */
  readonly stateHash: string;
  /** The limits of the state, such as `keyWindowMs`. They apply while this node leads. */
  readonly limits: StateLimits;
  readonly members: readonly {
    readonly id: string;
    readonly voter: boolean;
    /**
     * The member's addresses, as stored in the log: for other nodes, for HTTP, and for clients.
     */
    readonly addresses: {
      readonly peer?: string;
      readonly http?: string;
      readonly client?: string;
    };
    /** Only from the leader: the highest index known to be durable on the member. */
    readonly matchIndex?: number;
    /** Only from the leader: milliseconds since the member's last response. */
    readonly lastContactMs?: number;
  }[];
};

/** The result of a transfer of leadership. */
export type Transferred = { readonly leaderId: string; readonly term: number };
