// `serve`: both ports, the routes of an application, and a shutdown that leaves nothing open.

import { once } from "node:events";
import { get } from "node:http";
import { connect } from "@quorate/client";
import { clientPath, contentType } from "@quorate/client/protocol";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode, type StateNode } from "@quorate/node";
import { defineState } from "@quorate/state";
import { Authority } from "@quorate/testkit/certificates";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { Hono } from "hono";
import { respond, streamWatch } from "../src/http/index.ts";
import { call } from "./support/callers.ts";
import { createToken, serve, type ServeOptions } from "../src/index.ts";
import { Cluster, type Shop } from "./support/cluster.ts";
import { singleMember } from "./support/single-member.ts";

let node: StateNode<Shop>;

beforeEach(async () => {
  node = await singleMember();
  return () => node.close();
});

async function start(options: ServeOptions) {
  const service = await serve(node, options);
  onTestFinished(() => service.close());
  return service;
}

test("a node serves HTTP requests at one port, and clients at the other", async () => {
  const { url, clientUrl = "" } = await start({ http: 0, client: 0, version: "1.2.3" });
  const status = await fetch(`${url}/v1/status`);
  expect(await status.json()).toMatchObject({
    cluster: "counting",
    id: "a",
    role: "leader",
    version: "1.2.3",
  });
  await using client = connect<Shop>({ endpoints: [clientUrl] });
  expect(await client.call.counters.add({ name: "hits", by: 1 })).toBe(1);
});

test("a node that was not awaited is rejected", async () => {
  await expect(serve(Promise.resolve(node) as never)).rejects.toMatchObject({
    code: "QUORATE_ARGUMENT_INVALID",
  });
});

test("a port on loopback rejects the host name of another site", async () => {
  const { url } = await start({ http: 0 });
  const [response] = await once(
    get(`${url}/v1/status`, { headers: { host: "evil.example" }, agent: false }),
    "response",
  );
  expect(response.resume().statusCode).toBe(403);
});

test("an application adds routes that call its state", async () => {
  const { url } = await start({
    http: 0,
    routes: new Hono().post("/shops/:shop/visits", async (c) => {
      const name = c.req.param("shop");
      return respond(c, { visits: await call.counters.add({ name, by: 1 }, c) });
    }),
  });
  const visit = () =>
    fetch(`${url}/shops/caf%C3%A9/visits`, { method: "POST", headers: { "idempotency-key": "k" } });
  expect(await (await visit()).json()).toMatchObject({ visits: 1 });
  expect((await visit()).headers.get("idempotency-replayed")).toBe("true");
  expect(await node.read.counters.get("café")).toBe(1);
});

test("closing the service closes its ports and the node", async () => {
  const service = await start({ http: 0, client: 0 });
  const { url = "", clientUrl } = service;
  await Promise.all([service.close(), service.close()]);
  await expect(fetch(`${url}/livez`)).rejects.toThrow("fetch failed");
  expect(clientUrl).toMatch(/^tcp:\/\/127\.0\.0\.1:\d+$/);
  expect(node.raft.currentStatus().state).toBe("closed");
});

test("without ports, `handle` responds", async () => {
  const { url, clientUrl, handle } = await start({ access: "open" });
  expect([url, clientUrl]).toEqual([undefined, undefined]);
  expect((await handle(new Request("http://a.test/livez"))).status).toBe(200);
});

test("a follower that cannot redirect, because the nodes have no HTTP addresses, names the remedy", async () => {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  const [follower = ""] = cluster.followers;
  const { handle } = await serve(cluster.member(follower).node, { access: "open" });
  const request = new Request("http://a.test/v1/read/counters/all", {
    headers: { prefer: "redirect" },
  });
  const response = await cluster.settle(Promise.resolve(handle(request)));
  expect(response.status).toBe(503);
  expect(await response.json()).toMatchObject({
    detail: expect.stringMatching(`"${cluster.leader}" is the leader.*"${follower}".*HTTP address`),
    hint: expect.stringContaining("`http` address for every member"),
  });
});

test("if a port stays in use for 30 s, nothing listens and the node goes on", async () => {
  const { port } = new URL((await start({ http: 0 })).url ?? "");
  const warned = new Promise((resolve) =>
    vi.spyOn(node, "reportIncident").mockImplementation(resolve),
  );
  const serving = serve(node, { http: 0, client: Number(port) });
  await warned;
  const now = performance.now.bind(performance);
  const later = vi.spyOn(performance, "now").mockImplementation(() => now() + 30_000);
  onTestFinished(() => later.mockRestore());
  await expect(serving).rejects.toMatchObject({
    code: "QUORATE_ADDRESS_IN_USE",
  });
  expect(await node.call.counters.add({ name: "hits", by: 1 })).toBe(1);
});

test.each([
  [{ http: 80_000 }, "http must be a whole number from 0 to 65535, not 80000."],
  [{ client: { host: "", port: 1 } }, 'client.host must be a non-empty string, not "".'],
])("rejects %j", async (options, message) => {
  await expect(serve(node, options)).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message,
  });
});

test("options that are inherited, such as the getters of a class, restrict access like others", async () => {
  const { token, hash } = createToken();
  const access = { tokens: [{ name: "reader", role: "read", hash }] };
  const { url } = await start(Object.create({ http: 0, access, version: "1.2.3" }));
  expect((await fetch(`${url}/v1/status`)).status).toBe(401);
  const status = await fetch(`${url}/v1/status`, { headers: { authorization: `Bearer ${token}` } });
  expect(await status.json()).toMatchObject({ version: "1.2.3" });
});

test.each(["http", "client"])(
  "the %s port uses a certificate that its options inherit",
  async (name) => {
    const authority = new Authority("Authority");
    const tls = authority.issue({ name: "server", ips: ["127.0.0.1"] });
    const { url, clientUrl } = await start({
      [name]: Object.create({ host: "127.0.0.1", port: 0, tls }),
    });
    await using client = connect<Shop>({
      endpoints: [url ?? clientUrl ?? ""],
      tls: { ca: authority.pem },
      timeoutMs: 3000,
    });
    expect(await client.read.counters.all()).toEqual({});
  },
);

test("a client's watch over HTTP does not delay the end of the service", async () => {
  const service = await start({ http: 0 });
  await using client = connect<Shop>({ endpoints: [service.url ?? ""] });
  await client.watch.counters.all().next();
  const startMs = performance.now();
  await service.close();
  expect(performance.now() - startMs).toBeLessThan(2500);
});

test("a client's watch has the input of its beginning", async () => {
  const echo = defineState({
    tables: {},
    commands: {},
    queries: { get: (_, input: { n: number }) => input.n },
  });
  const place = { storage: memoryLogStorage(), transport: memoryNetwork().transport("a") };
  const echoing = await startNode({
    cluster: "c",
    id: "a",
    members: { a: "a" },
    state: { echo },
    ...place,
  });
  await using service = await serve(echoing, { client: 0 });
  await echoing.ready();
  await using client = connect<{ echo: typeof echo }>({ endpoints: [service.clientUrl ?? ""] });
  const input = { n: 1 };
  const watch = client.watch.echo.get(input);
  input.n = 2;
  expect((await watch.next()).value).toBe(1);
});

test("a route can read and change the response of respond", async () => {
  const seen: unknown[] = [];
  const { url } = await start({
    http: 0,
    routes: new Hono().post("/visits", async (c) => {
      const visits = await call.counters.add({ name: "visits", by: 1 }, c);
      const response = respond(c, { visits }, 201);
      seen.push(response instanceof Response, response.status, await response.clone().json());
      response.headers.set("x-shop", "open");
      return response;
    }),
  });
  const response = await fetch(`${url}/visits`, { method: "POST" });
  expect(seen).toMatchObject([true, 201, { visits: 1 }]);
  expect(response.headers.get("x-shop")).toBe("open");
  expect(await response.json()).toMatchObject({ visits: 1 });
});

test("an unknown option is rejected, because a misspelled one would leave the node open", async () => {
  await using member = await singleMember();
  const options = { http: 0, authorise: { allow: () => false } };
  await expect(serve(member, options)).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringContaining("authorise"),
  });
});

test("handle returns a real Response, as other HTTP servers require", async () => {
  const service = await start({ http: 0, access: "open" });
  const response = await service.handle(new Request(`${service.url}/v1/read/counters/all`));
  expect(await Response.prototype.json.call(response)).toHaveProperty("result");
});

test("a node that drains begins no further watch", async () => {
  const service = await start({});
  await service.drain();
  const response = await service.handle(new Request("http://a.test/v1/watch/counters/all"));
  expect(await response.text()).not.toContain("data");
});

test("a route that cannot make an event from a result ends its stream, and is reported as a defect", async () => {
  const [defects, defect] = [[] as unknown[], new Error("no event")];
  const membersOf = (): never => {
    throw defect;
  };
  const { handle } = await start({
    access: "open",
    onDefect: (error) => defects.push(error),
    routes: new Hono().get("/all", (c) => streamWatch(c, { path: "counters.all" }, membersOf)),
  });
  expect(await (await handle(new Request("http://a.test/all"))).text()).not.toContain("data");
  expect(defects).toEqual([defect]);
});

test("over HTTP, a call that is too large and a host that is not allowed are reported as such", async () => {
  const { url = "", handle } = await start({ http: 0, access: "open" });
  await using client = connect<Shop>({ endpoints: [url] });
  const large = client.call.counters.add({ name: "x".repeat(3_000_000), by: 1 });
  await expect(large).rejects.toMatchObject({ code: "QUORATE_TOO_LARGE", outcome: "none" });
  const fetch = async (address: string, init: RequestInit) => handle(new Request(address, init));
  await using proxied = connect<Shop>({ endpoints: ["http://proxy.example"], fetch });
  const rejected = {
    code: "QUORATE_FORBIDDEN",
    details: { reason: "host" },
    hint: expect.stringContaining("http.hosts"),
  };
  await expect(proxied.read.counters.all()).rejects.toMatchObject(rejected);
});

test("a rejection with an unknown code and without a hint has an empty hint", async () => {
  const headers = { "content-type": "application/problem+json" };
  const fetch = async () =>
    new Response('{"code":"QUORATE_LATER","detail":"no"}', { status: 400, headers });
  await using client = connect<Shop>({ endpoints: ["http://a.test"], fetch });
  await expect(client.read.counters.all()).rejects.toMatchObject({
    code: "QUORATE_LATER",
    hint: "",
  });
});

test.each([
  ["/v1/call/counters/add", "application/json", "gzip", "identity"],
  ["/v1/call/counters/add", "text/plain", "identity, br", "identity"],
  ["/v1/cluster/members", "application/json", "deflate", "identity"],
  [clientPath, contentType, "gzip", "identity"],
  // RFC 9110 12.5.3: the header must be absent if the coding is not the cause.
  ["/v1/call/counters/add", "text/plain", "Identity", null],
  [clientPath, "text/plain", "identity", null],
])("%s as %s in %s is 415 with Accept-Encoding %s", async (path, type, coding, accepted) => {
  const { url } = await start({ http: 0 });
  const headers = { "content-type": type, "content-encoding": coding };
  const response = await fetch(url + path, { method: "POST", headers, body: "{}" });
  expect(response.status).toBe(415);
  expect(response.headers.get("accept-encoding")).toBe(accepted);
});

test("during a shutdown delay, the health check fails but requests still succeed", async () => {
  const service = await start({ http: 0, shutdownDelayMs: 600_000 });
  const closing = service.close();

  const statusOf = async (path: string) => (await fetch(service.url + path)).status;
  expect(await statusOf("/readyz?writes=optional")).toBe(503);
  expect(await statusOf('/v1/read/counters/get?input="hits"')).toBe(200);

  // There's no reason to keep waiting once the node has stopped.
  await node.close();
  await closing;
});
