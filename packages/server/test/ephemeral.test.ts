// A served node without a disk, whose cluster is lost and bootstraps again.

import { connect, type ConnectOptions } from "@quorate/client";
import { formatHostPort } from "@quorate/contracts/internal";
import { memoryNetwork, VirtualClock } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { expect, onTestFinished, test } from "vitest";
import { AccessControl } from "../src/access/access-control.ts";
import { Hono } from "hono";
import { answer } from "../src/http/index.ts";
import { call, read } from "./support/callers.ts";
import { serve } from "../src/index.ts";
import { startHttpService } from "../src/http/http-service.ts";
import { listenClients } from "../src/client-port/listener.ts";
import { hit, shop, type Shop } from "./support/cluster.ts";

/** Starts two ephemeral members, of which `node` leads. */
async function startPair() {
  const clock = new VirtualClock({ idleTurns: 12 });
  const network = memoryNetwork();
  const start = (id: string) =>
    startNode({
      cluster: "counting",
      id,
      members: { a: "a", b: "b" },
      state: shop,
      ephemeral: true,
      transport: () => network.transport(id),
      clock,
      onEvent: () => {},
    });
  const node = await start("a");
  let other = await start("b");
  onTestFinished(async () => {
    await Promise.all([node, other].map((member) => member.close({ timeoutMs: 0 })));
  });
  const leadHere = async () => {
    await clock.settle(node.ready());
    if (node.raft.currentStatus().role === "leader") return;
    await clock.settle(other.raft.transferLeadership("a"));
  };
  const loseMajority = async () => {
    await other.raft.close();
    await clock.run(5000);
  };
  const bootstrapAgain = async () => {
    await clock.run(20_000);
    other = await start("b");
    await leadHere();
  };
  await leadHere();
  return { clock, node, loseMajority, bootstrapAgain };
}

test("both ports reject the clients of the lost cluster, and serve new ones", async () => {
  const { clock, node, loseMajority, bootstrapAgain } = await startPair();
  const service = await serve(node, { http: 0, client: 0 });
  onTestFinished(() => clock.settle(service.close()));
  const connectAll = () =>
    [service.url, service.clientUrl].map((endpoint = "") => {
      const client = connect<Shop>({ endpoints: [endpoint] });
      onTestFinished(() => clock.settle(client.close()));
      return client;
    });
  const addWith = (clients: ReturnType<typeof connectAll>) =>
    clock.settle(Promise.allSettled(clients.map((client) => client.call.counters.add(hit))));
  const survivors = connectAll();
  await addWith(survivors);

  await loseMajority();
  await bootstrapAgain();

  const rejection = { reason: { code: "QUORATE_CLUSTER_CHANGED" } };
  expect(await addWith(survivors)).toMatchObject([rejection, rejection]);
  await addWith(connectAll());
  expect(await clock.settle(node.read.counters.get("hits"))).toBe(2);
  const status = await clock.settle(fetch(`${service.url}/v1/status`));
  expect(await status.json()).toMatchObject({ clusterId: node.raft.clusterId });
});

/** Serves a pair. Requests stop at `pause` until the cluster has been replaced. */
async function startPausing(place: "authorize" | "elsewhere") {
  const pair = await startPair();
  const { clock, node } = pair;
  const { clusterId = "" } = node.raft;
  const paused = Promise.withResolvers<void>();
  const replaced = Promise.withResolvers<true>();
  const pause = () => {
    paused.resolve();
    return replaced.promise;
  };
  const routes = new Hono().post("/double", async (c) => {
    const by = (await read.counters.get("hits", c)) ?? 1;
    await pause();
    return answer(c, { hits: await call.counters.add({ ...hit, by }, c) });
  });
  // This clock stands still, so a decision has no time limit.
  const authorize = place === "authorize" ? { allow: pause } : undefined;
  const access = new AccessControl({ authorize, clock: new VirtualClock({ idleTurns: 12 }) });
  const service = startHttpService(node, { routes, access, onDefect: console.error });
  const port = await listenClients(node, { host: "127.0.0.1", port: 0 }, { access });
  onTestFinished(async () => {
    service.close();
    await port.close(0);
  });

  const fetch = async (url: string, init: RequestInit) => service.handle(new Request(url, init));
  const endpoints = { http: "http://a:1", tcp: `tcp://${formatHostPort(port.address)}` };
  const clientAt = (wire: "http" | "tcp", own: Partial<ConnectOptions> = { clusterId }) => {
    const options = { endpoints: [endpoints[wire]], fetch, timeoutMs: 60_000 };
    const client = connect<Shop>({ ...options, ...own });
    onTestFinished(() => clock.settle(client.close()));
    return client;
  };
  const send = (route: string, init: RequestInit = {}) => {
    const [method = "", path = ""] = route.split(" ");
    const headers = { "raft-cluster-id": clusterId, "content-type": "application/json" };
    return fetch(endpoints.http + path, { method, headers, duplex: "half", ...init });
  };
  /** Replaces the cluster while the request is paused. */
  const across = async <T>(request: Promise<T>): Promise<T> => {
    await clock.settle(paused.promise);
    await pair.loseMajority();
    await pair.bootstrapAgain();
    replaced.resolve(true);
    return clock.settle(request);
  };
  return { ...pair, clientAt, send, pause, across };
}

type Client = ReturnType<typeof connect<Shop>>;

const changed = { code: "QUORATE_CLUSTER_CHANGED", outcome: "none" };
const uses: Readonly<Record<string, (client: Client) => Promise<unknown>>> = {
  call: (client) => client.call.counters.add(hit, { idempotencyKey: "k" }),
  query: (client) => client.read.counters.get("hits"),
  watch: (client) => client.watch.counters.get("hits").next(),
  transfer: (client) => client.transferLeadership("b"),
};
const clientCases = (["tcp", "http"] as const).flatMap((wire) =>
  Object.entries(uses).map(([name, use]) => ({ name, wire, use })),
);

test.each(clientCases)(
  "a $name over $wire that waits for authorize does not reach the next cluster",
  async ({ wire, use }) => {
    const { clock, node, clientAt, across } = await startPausing("authorize");
    const outcome = use(clientAt(wire)).catch((error: unknown) => error);
    expect(await across(outcome)).toMatchObject(changed);
    expect(await clock.settle(node.read.counters.get("hits"))).toBeUndefined();
    expect(node.raft.currentStatus().role).toBe("leader");
  },
);

test.each(["tcp", "http"] as const)(
  "a new client over %s takes the id of the cluster that answers its watch",
  async (wire) => {
    const { node, clientAt, across } = await startPausing("authorize");
    const client = clientAt(wire, {});
    await across(client.watch.counters.get("hits").next());
    expect(client.clusterId).toBe(node.raft.clusterId);
  },
);

const writes = [
  ["POST /v1/call/counters/add", JSON.stringify(hit)],
  ["POST /v1/read/counters/get", '"hits"'],
  ["POST /v1/cluster/leader-transfer", "{}"],
  ["POST /v1/cluster/migrations", "{}"],
  ["POST /v1/cluster/snapshot", "{}"],
  ["PATCH /v1/cluster/members/b", '{"priority":1}'],
] as const;
const withoutBody = [
  "GET /v1/watch/counters/all",
  "GET /v1/changes/counters/counters",
  "GET /v1/cluster/snapshot",
  "DELETE /v1/cluster/members/b",
].map((route) => [route, null] as const);

test.each([...writes, ...withoutBody])(
  "%s is rejected if the cluster changes while authorize decides",
  async (route, body) => {
    const { send, across } = await startPausing("authorize");
    const response = await across(send(route, { body }));
    expect(response.status).toBe(412);
    expect(await response.json()).toMatchObject(changed);
  },
);

test.each(writes)("%s is rejected if the cluster changes before its body", async (route, text) => {
  const { send, pause, across } = await startPausing("elsewhere");
  const pull = async (stream: ReadableStreamDefaultController<Uint8Array>) => {
    await pause();
    stream.enqueue(Buffer.from(text));
    stream.close();
  };
  const response = await across(send(route, { body: new ReadableStream({ pull }) }));
  expect(await response.json()).toMatchObject(changed);
});

test.each([{}, { headers: {} }])(
  "a route does not write to one cluster what it has read from another: %j",
  async (init) => {
    const { send, across } = await startPausing("elsewhere");
    const response = await across(send("POST /double", init));
    expect(await response.json()).toMatchObject(changed);
  },
);

test.each(["GET /v1/watch/counters/all", "GET /v1/changes/counters/counters"])(
  "%s that waits for a leader gets no answer from the next cluster",
  async (route) => {
    const { clock, send, loseMajority, bootstrapAgain } = await startPausing("elsewhere");
    await loseMajority();
    const responding = send(route);
    await bootstrapAgain();
    expect(await clock.settle(responding.then(hasEvent))).toBe(false);
  },
);

async function hasEvent({ body }: Response): Promise<boolean> {
  for await (const part of body ?? []) {
    if (Buffer.from(part).includes("data:")) return true;
  }
  return false;
}
