// A client's request to one node, and its result.
import type { NodeId } from "@quorate/core";
import type { Command } from "./state-machine.ts";

export type Request =
  | ({ readonly kind: "write" } & Omit<Command, "callId">)
  | { readonly kind: "read" }
  | { readonly kind: "stale read" };

export type Result =
  | { readonly kind: "waiting" }
  /** `index` is the entry of a write, or the last entry that a read includes. */
  | { readonly kind: "ok"; readonly x: number; readonly index: number }
  | { readonly kind: "redirected"; readonly leaderId: NodeId }
  | { readonly kind: "no leader" }
  /** Another entry was committed at the index of this write. */
  | { readonly kind: "lost" }
  /** The node stopped. A write may or may not take effect. */
  | { readonly kind: "unknown" };

export interface Call {
  /** Counts from 1. A retry has the id of the first attempt. */
  readonly id: number;
  readonly to: NodeId;
  readonly request: Request;
  result: Result;
  /** True once a later step or call has followed the result. The picture then omits the call. */
  isHidden?: boolean;
}
