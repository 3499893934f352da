// The values that the option `onStep` receives: the events of one moment, and the state of each
// node after them.

import type { EntryId, Message, NodeId, TermRun } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/raft";
import type { Action } from "../faults/action.ts";

/** One moment of a run at which an event occurred or a node changed. */
export type SimulationStep = {
  /** Virtual time in ms. */
  readonly atMs: number;
  /** The events in order. Empty if a node changed by itself, for example at a timeout. */
  readonly events: readonly StepEvent[];
  /** All nodes after the events, including spares. An unchanged node keeps its object. */
  readonly nodes: readonly NodeView[];
};

/** One event. `text` is the line that the trace of a failure shows for it, without the time. */
export type StepEvent = { readonly text: string } & (
  | { readonly type: "message"; readonly message: Message }
  /** A process begins or ends, or a node's disk was replaced by an empty one. */
  | { readonly type: "start" | "crash" | "wipe"; readonly nodeId: NodeId }
  | { readonly type: "fault"; readonly action: Action }
  /** The end of all faults. */
  | { readonly type: "heal" }
  /** A client calls a node. `operation` counts all calls of a run. */
  | {
      readonly type: "invoke";
      readonly nodeId: NodeId;
      readonly operation: number;
      readonly call: string;
    }
  /**
   * The end of a call. `ok`: it succeeded. `fail`: the state machine rejected it. `info`: its
   * outcome is unknown. `rejected`: it had no effect.
   */
  | {
      readonly type: "ok" | "fail" | "info" | "rejected";
      readonly client: string;
      /** The last applied index of the result; undefined if unknown. */
      readonly index: number | undefined;
    }
);

/** The state of a node, as an observer sees it. */
export type NodeView = {
  readonly id: NodeId;
  /**
   * `starting`: the node has not finished a turn yet. `failed`: the node has stopped, for example
   * after a disk error. `lost`: the node is retired, or its disk is corrupted.
   */
  readonly condition: "running" | "paused" | "starting" | "failed" | "down" | "lost";
  /** The term of the running node, or the term on its disk if it is down. */
  readonly term: number;
  readonly votedFor: NodeId | undefined;
  /** Undefined unless a node runs. */
  readonly status:
    | Pick<NodeStatus, "role" | "leaderId" | "commitIndex" | "lastApplied">
    | undefined;
  /** The log as the process sees it; a crash may lose its end. */
  readonly log: {
    /** The last entry that a snapshot replaced; index 0 if there is none. */
    readonly base: EntryId;
    readonly lastIndex: number;
    /** The first index of each term after the base. */
    readonly termRuns: readonly TermRun[];
  };
};
