// The node or client through which locks and jobs reach the cluster.

import type { Logger } from "@quorate/contracts";
import type { Calls, Reads, Watches } from "@quorate/state";
import type { definition, LocksState } from "./state/definition.ts";

/** The options that locks pass to a call or a read. */
export type CallOptions = { readonly timeoutMs?: number; readonly signal?: AbortSignal };

/** A node or a client whose state contains `locks: locks.state`. */
export type LocksCaller = CallerOf<{ readonly locks: LocksState }>;

/** The same node or client, with the commands and queries that only this package sends. */
export type InternalCaller = CallerOf<{ readonly locks: typeof definition }> & {
  // Only a node has these two.
  readonly monitor?: { readonly logger?: Logger | undefined };
  observeWrite?(writing: Promise<unknown>): Promise<unknown>;
};

type CallerOf<State> = {
  readonly call: Calls<State, CallOptions>;
  readonly read: Reads<State, CallOptions>;
  readonly watch: Watches<State>;
  /** Aborts when the node or client has stopped. */
  readonly signal: AbortSignal;
  /** The id of a node. It is the default name of the owner. */
  readonly id?: string;
  /** Adds a hook that `close()` awaits. A node passes a signal that aborts at its time limit. */
  readonly beforeClose?: (hook: (signal?: AbortSignal) => Promise<void>) => unknown;
};
