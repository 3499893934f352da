// The interface between the HTTP layer and the node, so that the HTTP layer is tested without sockets and without Raft.

import type { StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import type { ChangeStreams } from "./streams/change-streams.ts";
import type { EventStreams } from "./streams/event-streams.ts";

type Node = StateNode<State>;

/** The part of a node that answers requests. */
export type ServiceNode = Pick<Node, "id" | "cluster" | "addresses" | "machine" | "monitor"> &
  Pick<Node, "propose" | "takeSnapshot" | "openSnapshot" | "writeRefusals"> & {
    readonly raft: Pick<
      Node["raft"],
      "query" | "changeMembership" | "transferLeadership" | "currentStatus" | "clusterId"
    >;
  };

/** One node, and the parts that its service adds. */
export type Service = {
  readonly node: ServiceNode;
  /** The version of the program, if it has one. */
  readonly version: string | undefined;
  /** Returns why this node does not take part in the cluster, or why there is no leader; undefined without a problem. */
  explain(): string | undefined;
  /** How long ago the entry at this index was committed, in ms; undefined if that is not known. Only while leading. */
  committedMsAgo(index: number): number | undefined;
  /** Watches over HTTP. */
  readonly events: EventStreams;
  /** Change feeds over HTTP. */
  readonly changes: ChangeStreams;
  /** Explains a refusal of a command to people; undefined if the state does not know the code. */
  describeRefusal(code: string, facts: unknown): string | undefined;
  /** Whether the node is shutting down. */
  isDraining(): boolean;
  /** Called with every error that is a defect of the service. */
  onDefect(error: unknown): void;
};
