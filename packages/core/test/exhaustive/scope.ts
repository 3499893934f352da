// The bounds of one search: the initial servers, and how many events of each kind may happen. The
// search visits every state within these bounds.

import type * as core from "../../src/index.ts";

/** The servers of every scope. The search refers to a server by its position in this list. */
export const serverIds = ["n1", "n2", "n3"] as const;

/** The core under search. */
export type Core = typeof core;

export type Scope = {
  /** A copy of the core with readable private fields; see opened-core.ts. */
  readonly core: Core;
  readonly configuration: core.Configuration;
  /** The initial contents of the disks. A server that is not listed starts empty. */
  readonly servers: Readonly<
    Record<
      string,
      { readonly terms?: readonly number[]; readonly term?: number; readonly votedFor?: string }
    >
  >;
  readonly protection: core.ProtectionOptions;
  /** The servers that may time out, once for each mention, while their term is below `maxTerm`. */
  readonly timeouts: readonly string[];
  readonly maxTerm: number;
  /** A leader proposes only while its log ends before this index. */
  readonly maxIndex: number;
  /** The number of proposals of each server. */
  readonly commands?: number;
  /** The server that may crash once and lose its pending writes. Its disk is slow until then. */
  readonly crashes?: string;
  /** The most pending writes on that disk. Unlimited by default. */
  readonly maxPendingWrites?: number;
  /** A membership change that every leader may try once. */
  readonly change?: readonly core.MembershipChange[];
  /** The number of heartbeat rounds of each leader after its first round. */
  readonly heartbeats?: number;
  /** Switches the reductions of the state space off, to check that they hide nothing. */
  readonly isLiteral?: boolean;
  /** Messages that never arrive, to keep the scope small. */
  readonly isLost?: (message: core.Message) => boolean;
};
