// Puts together the parts that answer requests to a node over HTTP: its routes, its watches and its place in the cluster.

import { systemClock } from "@quorate/contracts";
import type { MetricTable, Notice, StateNode } from "@quorate/node";
import type { State } from "@quorate/state";
import { callerRequests } from "./client-requests.ts";
import { createHttpHandler, type HttpInterface, type HttpOptions } from "./http/app.ts";
import { callRoutes } from "./http/call-routes.ts";
import { EventFeed } from "./http/event-feed.ts";
import { EventStreams } from "./http/event-streams.ts";
import { defaultHttpLimits } from "./http/limits.ts";
import { metricsRoute } from "./http/metrics.ts";
import { checkedRoute, type DeclareRoutes, type Route, routesOf } from "./http/routes.ts";
import type { DiscoveryParts } from "./members/member-discovery.ts";
import { MembershipMonitor } from "./members/membership-monitor.ts";
import type { Service } from "./service-node.ts";

/** How requests to a node are answered. */
export type AnswerOptions<S extends State> = {
  /** The routes of the application. */
  readonly routes?: DeclareRoutes<S>;
  /** Metrics of the application for `GET /metrics`, such as `{ shop_carts: ["Open carts", () => carts.size] }`. */
  readonly metrics?: MetricTable;
  /** The version of the program, for `GET /v1/status`. */
  readonly version?: string;
  /** True for a node that waits to be added to a running cluster. */
  readonly joins?: boolean;
  /** Explains a refusal of a command to people. Default: the code and its facts. */
  readonly describeRefusal?: Service["describeRefusal"];
  /** Called with every error that is a defect of the service. Must not throw. Default: prints it. */
  readonly onDefect?: (error: unknown) => void;
  /** Called with what the owner of this node should know about its place in the cluster. Must not throw. */
  readonly onNotice?: (notice: Notice) => void;
  /** Asks other members who belongs to the cluster. Default: the global `fetch`. */
  readonly fetch?: DiscoveryParts["fetch"];
};

const clientOperation = {
  summary: "The binary protocol of @quorate/client",
  role: "read",
  body: "application/octet-stream",
  responses: { 200: "application/octet-stream" },
} as const;

/** How long a stopping leader waits for its successor, in ms. */
const handOverMs = 1000;

/** Answers the requests to one node. */
export class NodeService<S extends State> {
  readonly handle: HttpInterface;
  readonly onDefect: (error: unknown) => void;
  readonly #node: StateNode<S>;
  readonly #monitor: MembershipMonitor;
  readonly #events: EventStreams;
  readonly #feed: EventFeed;
  #draining: Promise<void> | undefined;

  constructor(node: StateNode<S>, options: AnswerOptions<S>, http: Omit<HttpOptions, "routes">) {
    const { raft, machine, addresses } = node;
    const { routes: declare = () => {}, onDefect = printDefect } = options;
    this.#node = node;
    this.onDefect = onDefect;
    this.#monitor = monitorOf(node, options, onDefect);
    this.#events = new EventStreams({
      node: { query: (...asked) => raft.query(...asked), currentStatus: () => raft.currentStatus() },
      machine,
      clock: systemClock,
      maxStreams: http.limits?.maxWatches ?? defaultHttpLimits.maxWatches,
    });
    this.#feed = new EventFeed({ id: node.id, monitor: node.monitor, clock: systemClock });
    // Clients find the leader by the address of its HTTP interface.
    const clients = callerRequests(node, { addressOf: (member) => URL.parse(addresses.of(member)?.http ?? "")?.host });
    const metrics = metricsRoute(node, {
      quorate_events_dropped_total: ["Events that readers of /v1/events missed", () => this.#feed.dropped],
      ...options.metrics,
    });
    const routes: readonly Route[] = [
      ...routesOf(node.state, declare),
      ...callRoutes,
      checkedRoute(["POST", "/v1/client"], clientOperation, ({ request, caller }) => clients(request, caller)),
      this.#feed.route,
      metrics,
    ];
    this.handle = createHttpHandler(this.#parts(options), { ...http, routes });
  }

  /** See `RunningService.drain`. */
  drain(): Promise<void> {
    this.#draining ??= this.#handOver();
    return this.#draining;
  }

  /** Ends what this service does by itself. The node goes on. */
  close(): void {
    this.#monitor.close();
    this.#feed.close();
    this.#events.close();
  }

  async #handOver(): Promise<void> {
    this.#events.close();
    // Without another voter, or if the target does not answer, the others notice soon enough by themselves.
    await this.#node.raft.transferLeadership(undefined, { timeoutMs: handOverMs }).catch(() => undefined);
    this.#feed.close();
  }

  #parts({ version, describeRefusal }: AnswerOptions<S>): Service {
    const { raft, machine, addresses, id, cluster } = this.#node;
    return {
      clusterId: cluster,
      nodeId: id,
      addresses,
      version,
      monitored: this.#node,
      node: {
        propose: (...call) => this.#node.propose(...call),
        query: (...query) => raft.query(...query),
        changeMembership: (...change) => raft.changeMembership(...change),
        transferLeadership: (...target) => raft.transferLeadership(...target),
        takeSnapshot: () => this.#node.takeSnapshot(),
        writeRefusals: () => this.#node.writeRefusals(),
        openSnapshot: () => this.#node.openSnapshot(),
        currentStatus: () => raft.currentStatus(),
      },
      explain: () => this.#monitor.explain(),
      committedMsAgo: (index) => this.#monitor.committedMsAgo(index),
      events: this.#events,
      stateHash: () => machine.stateHash(),
      describeRefusal: describeRefusal ?? (() => undefined),
      isDraining: () => this.#draining !== undefined,
      onDefect: this.onDefect,
    };
  }
}

/** Listens to the node as long as it runs. */
function monitorOf<S extends State>(
  { id, cluster, raft, addresses, monitor: recorder }: StateNode<S>,
  { joins = false, fetch: ask = (url, init) => fetch(url, init), onNotice = () => {} }: AnswerOptions<S>,
  onDefect: (error: unknown) => void,
): MembershipMonitor {
  const monitor = new MembershipMonitor({
    clusterId: cluster,
    nodeId: id,
    node: raft,
    addresses,
    joins,
    clock: systemClock,
    fetch: ask,
    onNotice: (notice) => {
      recorder.record(notice);
      onNotice(notice);
    },
  });
  const listen = async (): Promise<void> => {
    for await (const event of raft.events()) monitor.onEvent(event);
  };
  listen().catch(onDefect);
  return monitor;
}

function printDefect(error: unknown): void {
  console.error("QUORATE_INTERNAL: a request has failed because of a defect:", error);
}
