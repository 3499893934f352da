// Types for a client's request to a node and the result it gets back.
import type { NodeId } from "@quorate/core";
import type { Command } from "./state-machine.ts";

export type Request =
  | ({ readonly kind: "write" } & Omit<Command, "callId">)
  | { readonly kind: "read" }
  | { readonly kind: "stale read" };

export type Result =
  | { readonly kind: "waiting" }
  /** `index` is the log index of a write, or the last applied index that a read reflects. */
  | { readonly kind: "ok"; readonly x: number; readonly index: number }
  | { readonly kind: "redirected"; readonly leaderId: NodeId }
  | { readonly kind: "no leader" }
  /** A different entry was committed at this write's log index. */
  | { readonly kind: "lost" }
  /** The node stopped before responding, so a write may or may not take effect. */
  | { readonly kind: "unknown" };

export interface Call {
  /** IDs start at 1. A retry reuses the ID of the first attempt. */
  readonly id: number;
  readonly to: NodeId;
  readonly request: Request;
  result: Result;
  /** Set when a newer step or call supersedes a finished call, to remove it from the diagram. */
  isHidden?: boolean;
}
