// Describes the node or client that locks and jobs use to talk to the cluster.

import type { Logger } from "@quorate/contracts";
import type { Calls, Reads, Watches } from "@quorate/state";
import type { definition, LocksState } from "./state/definition.ts";

/** The options that this package passes to calls and reads. */
export type CallOptions = { readonly timeoutMs?: number; readonly signal?: AbortSignal };

/** A node or client whose state includes `locks: locks.state`. */
export type LocksCaller = CallerOf<{ readonly locks: LocksState }>;

/**
 * Like `LocksCaller`, but also exposes the commands and queries that are internal to this package.
 */
export type InternalCaller = CallerOf<{ readonly locks: typeof definition }> & {
  // These two members exist on nodes but not on clients.
  readonly monitor?: { readonly logger?: Logger | undefined };
  observeWrite?(writing: Promise<unknown>): Promise<unknown>;
};

type CallerOf<State> = {
  readonly call: Calls<State, CallOptions>;
  readonly read: Reads<State, CallOptions>;
  readonly watch: Watches<State>;
  /** Aborts when the node or client stops. */
  readonly signal: AbortSignal;
  /** The node ID, if this is a node. Used as the default owner name. */
  readonly id?: string;
  /**
   * Registers a hook for `close()` to await. Nodes pass the hook a signal that aborts when the
   * shutdown timeout expires.
   */
  readonly beforeClose?: (hook: (signal?: AbortSignal) => Promise<void>) => unknown;
};
