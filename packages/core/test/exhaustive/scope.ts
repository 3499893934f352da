// A scope sets the bounds for one exhaustive search: the servers' initial state, and how many
// events of each kind can happen. The search visits every state within those bounds.

import type * as core from "../../src/index.ts";

/** Every scope uses these servers. The search identifies a server by its index in this list. */
export const serverIds = ["n1", "n2", "n3"] as const;

/** The exports of the core being tested. */
export type Core = typeof core;

export type Scope = {
  /** A copy of the core with its private fields exposed (see opened-core.ts). */
  readonly core: Core;
  readonly configuration: core.Configuration;
  /** The initial contents of each server's disk. Servers that aren't listed start empty. */
  readonly servers: Readonly<
    Record<
      string,
      { readonly terms?: readonly number[]; readonly term?: number; readonly votedFor?: string }
    >
  >;
  readonly protection: core.ProtectionOptions;
  /**
   * The servers that can time out while their term is below `maxTerm`. A server can time out once
   * for each time it's listed.
   */
  readonly timeouts: readonly string[];
  readonly maxTerm: number;
  /** A leader only proposes commands while its last log index is below this value. */
  readonly maxIndex: number;
  /** How many commands each server can propose. */
  readonly commands?: number;
  /**
   * A server that can crash once, losing its pending writes. Until then, its disk is slow so that
   * writes can be left pending.
   */
  readonly crashes?: string;
  /** The maximum number of pending writes on the server that can crash. Unlimited by default. */
  readonly maxPendingWrites?: number;
  /** A membership change that each leader can attempt once. */
  readonly change?: readonly core.MembershipChange[];
  /** How many heartbeat rounds each leader can send after its first. */
  readonly heartbeats?: number;
  /** Turns off the state space reductions, so that we can check that they don't hide any states. */
  readonly isLiteral?: boolean;
  /**
   * Returns true for messages that should never be delivered, which keeps the state space small.
   */
  readonly isLost?: (message: core.Message) => boolean;
};
