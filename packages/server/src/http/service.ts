// Everything that the routes and the middleware of one node share.

import type { DiagnosisLine } from "@quorate/raft";
import type { ServiceNode } from "../node/service-node.ts";
import type { ChangeStreams } from "./streams/change-streams.ts";
import type { EventStreams } from "./streams/event-streams.ts";

/** One node, and the parts that `serve` adds to it. */
export type Service = {
  readonly node: ServiceNode;
  /** The version of the program. */
  readonly version: string | undefined;
  /** The open watches that are sent as server-sent events. */
  readonly events: EventStreams;
  /** The open change feeds. */
  readonly changes: ChangeStreams;
  /** Returns why this node is not a member or has no leader, or undefined if all is well. */
  diagnose(): readonly DiagnosisLine[] | undefined;
  /** Explains the rejection of a command to people. Returns undefined for an unknown code. */
  describeRejection(code: string, details: unknown): string | undefined;
  /** Returns true once the node has begun to shut down. */
  isDraining(): boolean;
  /** Reports an error that is a defect of the service. */
  onDefect(error: unknown): void;
};
