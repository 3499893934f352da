// The state shared by a node's routes and middleware.

import type { Clock } from "@quorate/contracts";
import type { DiagnosisLine, MetricTable } from "@quorate/raft";
import type { LastMinute } from "../node/last-minute.ts";
import type { RequestHandler } from "../node/request-handler.ts";
import type { ServiceNode } from "../node/service-node.ts";
import type { ChangeStreams } from "./streams/change-streams.ts";
import type { EventFeed } from "./streams/event-feed.ts";
import type { EventStreams } from "./streams/event-streams.ts";

/** A node together with the components that `serve` adds to it. */
export type Service = {
  readonly node: ServiceNode;
  /** The application's version. */
  readonly version: string | undefined;
  /** Open watches that are streamed as server-sent events. */
  readonly events: EventStreams;
  readonly changes: ChangeStreams;
  readonly feed: EventFeed;
  readonly clients: RequestHandler;
  readonly minute: Pick<LastMinute, "samples">;
  /** The application's own metrics. */
  readonly metrics: MetricTable | undefined;
  readonly clock: Clock;
  /**
   * Explains why this node isn't a member or doesn't have a leader. Returns undefined if neither
   * applies.
   */
  diagnose(): readonly DiagnosisLine[] | undefined;
  /**
   * Returns a human-readable message for a rejected command, or undefined if the code isn't
   * recognized.
   */
  describeRejection(code: string, details: unknown): string | undefined;
  /** Returns true once the node has started shutting down. */
  isDraining(): boolean;
  /** Returns true if each response should close its connection. */
  closesConnections(): boolean;
  /** Reports an unexpected error, which indicates a bug in the service. */
  readonly onDefect: (error: unknown) => void;
};
