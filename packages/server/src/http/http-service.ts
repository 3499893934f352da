// Puts together the parts that answer requests to a node over HTTP: its routes, its watches and its place in the cluster.

import { systemClock as clock } from "@quorate/contracts";
import type { MetricTable, Notice, StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { clientRoute } from "./routes/client.ts";
import { createHttpHandler, type HttpInterface, type HttpOptions } from "./app.ts";
import { callRoutes } from "./routes/calls.ts";
import { changesRoute } from "./routes/changes.ts";
import { ChangeStreams } from "./streams/change-streams.ts";
import { EventFeed } from "./streams/event-feed.ts";
import { EventStreams } from "./streams/event-streams.ts";
import { defaultHttpLimits } from "./listener/limits.ts";
import { metricsRoute } from "./routes/metrics.ts";
import { migrationsRoute } from "./routes/migrations.ts";
import { originReporter } from "./middleware/cors.ts";
import { type DeclareRoutes, routesOf } from "./operation.ts";
import { MembershipMonitor } from "../node/membership-monitor.ts";
import { NodeAnswers } from "../client-port/node-answers.ts";
import type { Service } from "./service.ts";

/** How requests to a node are answered. */
export type AnswerOptions<S extends State> = {
  /** The routes of the application. */
  readonly routes?: DeclareRoutes<S>;
  /** Metrics of the application for `GET /metrics`, such as `{ shop_carts: ["Open carts", () => carts.size] }`. */
  readonly metrics?: MetricTable;
  /** The version of the program, for `GET /v1/status`. */
  readonly version?: string;
  /** Explains a refusal of a command to people. Default: the code and its facts. */
  readonly describeRefusal?: Service["describeRefusal"];
  /** Called with every error that is a defect of the service. Must not throw. Default: prints it. */
  readonly onDefect?: (error: unknown) => void;
  /**
   * Called when the node's place in the cluster changes, and when it refuses the origin of a page.
   * Must not throw. Default: prints refused origins.
   */
  readonly onNotice?: (notice: Notice) => void;
};

/** Answers the requests to one node. */
export type NodeService = {
  readonly handle: HttpInterface;
  readonly onDefect: (error: unknown) => void;
  /** See `RunningService.drain`. */
  readonly drain: () => Promise<void>;
  /** Ends what this service does by itself. The node goes on. */
  readonly close: () => void;
};

export function nodeService<S extends State>(
  node: StateNode<S>,
  options: AnswerOptions<S>,
  http: Omit<HttpOptions, "routes">,
): NodeService {
  const { raft, machine, addresses } = node;
  const { routes: declare = () => {}, onDefect = printDefect } = options;
  const onNotice = (notice: Notice): void => {
    node.monitor.record(notice);
    (options.onNotice ?? printRefusedOrigin)(notice);
  };
  const membership = new MembershipMonitor({ node: raft, addresses, clock, onNotice });
  membership.follow(raft.events()).catch(onDefect);
  const maxStreams = http.limits?.maxWatches ?? defaultHttpLimits.maxWatches;
  const events = new EventStreams({ node: raft, machine, clock, maxStreams, onDefect });
  // Clients over HTTP find the leader by the address of its HTTP interface.
  const addressOf = (member: string) => withoutScheme(addresses.of(member)?.http);
  const clients = new NodeAnswers(node, addressOf, clock);
  const feed = new EventFeed({ node, monitor: node.monitor, clock });
  const metrics = metricsRoute(node, {
    quorate_events_dropped_total: ["Events that readers of /v1/events missed", () => feed.dropped],
    ...options.metrics,
  });
  const routes = [
    ...routesOf(node.state, declare),
    ...callRoutes,
    changesRoute,
    migrationsRoute(node),
    clientRoute(clients, clock),
    feed.route,
    metrics,
  ];
  const onOriginRefused = originReporter(clock, onNotice);
  let draining: Promise<void> | undefined;
  const service: Service = {
    node,
    version: options.version,
    explain: () => membership.explain(),
    committedMsAgo: (index) => membership.commits.msSince(index, clock.now()),
    events,
    changes: new ChangeStreams({ node, watches: events, clock, maxStreams }),
    describeRefusal: options.describeRefusal ?? (() => undefined),
    isDraining: () => draining !== undefined,
    onDefect,
  };
  const handOver = async (): Promise<void> => {
    events.close();
    clients.watches.close();
    await node.handOver();
    feed.close();
  };
  return {
    handle: createHttpHandler(service, { ...http, routes, onOriginRefused }),
    onDefect,
    drain: () => (draining ??= handOver()),
    close: () => [membership, feed, events, clients.watches].forEach((part) => part.close()),
  };
}

function withoutScheme(address = ""): string | undefined {
  const url = URL.parse(address);
  return url === null ? undefined : url.host + url.pathname.replace(/\/+$/, "");
}

function printRefusedOrigin({ type, detail }: Notice): void {
  if (type === "originRefused") console.warn(detail);
}

export function printDefect(error: unknown): void {
  console.error("QUORATE_INTERNAL: a request has failed because of a defect:", error);
}
