// Clients over real sockets: TCP, HTTP, and addresses that cannot be used.
import { once } from "node:events";
import { connect as connectSocket, createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { connect } from "@quorate/client";
import { encodeRequest, MessageWriter, helloFrame } from "@quorate/client/protocol";
import { encodeFrame } from "@quorate/connection";
import { crc32 } from "@quorate/contracts/adapter-kit";
import type { StateNode } from "@quorate/node";
import { encodeCall } from "@quorate/state/protocol";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { AccessControl } from "../src/access/access-control.ts";
import { type ClientPortOptions, serve as serveNode } from "../src/index.ts";
import { listenClients } from "../src/client-port/listener.ts";
import { listenAt } from "../src/sockets/listen.ts";
import { hit, longNames, type Shop } from "./support/cluster.ts";
import { httpServer } from "./support/http-server.ts";
import { singleMember } from "./support/single-member.ts";

let node: StateNode<Shop>;
beforeAll(async () => {
  node = await singleMember();
});
afterAll(() => node.close());

async function serve() {
  const listener = await listenClients(
    node,
    { host: "127.0.0.1", port: 0 },
    { access: new AccessControl() },
  );
  onTestFinished(() => listener.close(0));
  return { listener, endpoint: `tcp://127.0.0.1:${listener.address.port}` };
}

test("a client calls and watches over TCP, many calls at once", async () => {
  const { endpoint } = await serve();
  await using client = connect<Shop>({ endpoints: [endpoint] });
  const values = client.watch.counters.get("tcp");
  expect((await values.next()).value).toBeUndefined();
  const calls = Array.from({ length: 2000 }, () =>
    client.call.counters.add({ name: "tcp", by: 1 }),
  );
  expect((await Promise.all(calls)).toSorted((a, b) => a - b)).toEqual(
    calls.map((_, at) => at + 1),
  );
  // A watch runs after the commit, so a call's response can arrive before the watch's response.
  let latest = await values.next();
  while (latest.value !== undefined && latest.value < 2000) latest = await values.next();
  expect(latest.value).toBe(2000);
});

test("a client calls and watches through an HTTP server, with nothing but fetch", async () => {
  await using service = await serveNode(await singleMember(), { access: "open" });
  const server = httpServer(service.handle);
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo; // a TCP server's address is never a string
  const client = connect<Shop>({ endpoints: [`http://127.0.0.1:${port}`] });
  const values = client.watch.counters.get("http");
  expect((await values.next()).value).toBeUndefined();
  expect(await client.call.counters.add({ name: "http", by: 1 })).toBe(1);
  expect((await values.next()).value).toBe(1);
  await client.close();
  // The server closes only if no response is still open.
  await new Promise((resolve) => void server.close(resolve));
});

test("in another HTTP server, the pages of the listed hosts can call, and the node needs no port for that", async () => {
  await using service = await serveNode(await singleMember(), {
    http: { hosts: ["shop.example"] },
    access: "open",
  });
  const callFrom = async (origin: string, endpoint: string) => {
    const fetch = async (url: string, init: RequestInit) => {
      const request = new Request(url, init);
      request.headers.set("origin", origin);
      return await service.handle(request);
    };
    await using client = connect<Shop>({ endpoints: [endpoint], fetch, timeoutMs: 500 });
    return await client.call.counters.add({ name: "page", by: 1 }).catch(String);
  };
  expect(service.url).toBeUndefined();
  expect(await callFrom("https://evil.example", "https://shop.example")).toContain(
    "aren't allowed to modify",
  );
  expect(await callFrom("https://evil.example", "https://evil.example")).toContain(
    "doesn't accept requests for host name",
  );
  expect(await callFrom("https://shop.example", "https://shop.example")).toBe(1);
});

test.each([{}, { hosts: "shop.example" }, { hosts: [], host: "0.0.0.0" }])(
  "http: %j is rejected",
  async (http) => {
    // TypeScript rejects these values, but JavaScript does not.
    await expect(serveNode(node, { http: http as never })).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
    });
  },
);

test("where nothing listens, a call has certainly no effect, and the error names the reason", async () => {
  const server = createServer();
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo; // the same
  await new Promise((resolve) => void server.close(resolve));
  const rejected = {
    code: "QUORATE_UNREACHABLE",
    outcome: "none",
    message: expect.stringContaining("ECONNREFUSED"),
  };
  for (const scheme of ["tcp", "http"]) {
    await using client = connect<Shop>({
      endpoints: [`${scheme}://127.0.0.1:${port}`],
      timeoutMs: 100,
    });
    await expect(client.call.counters.add(hit)).rejects.toMatchObject(rejected);
  }
});

test("a frame that declares 2^32 - 1 bytes costs less than a mebibyte of memory", async () => {
  const { listener } = await serve();
  const declaring = encodeFrame("requests");
  const header = new DataView(declaring.buffer);
  header.setUint32(8, 2 ** 32 - 1);
  header.setUint32(16, crc32(declaring.subarray(0, 16)));
  const attack = async (): Promise<void> => {
    const socket = connectSocket(listener.address);
    socket.write(helloFrame());
    socket.write(declaring);
    socket.resume();
    await once(socket, "close");
  };
  await attack();
  const before = process.memoryUsage().rss;
  await attack();
  expect(process.memoryUsage().rss - before).toBeLessThan(1024 * 1024);
});

test("an address that is in use is rejected with the remedy", async () => {
  const { listener } = await serve();
  await expect(listenAt(createServer(), listener.address, "listen.client")).rejects.toMatchObject({
    code: "QUORATE_ADDRESS_IN_USE",
  });
});

test.each([
  [
    { host: "127.0.0.1", port: 70_000 },
    /^client\.port must be a whole number from 0 to 65535, not 70000/,
  ],
  [
    { host: "127.0.0.1", port: 0, limits: { maxConnections: 0 } },
    /^client\.limits\.maxConnections must be /,
  ],
  [{ host: "127.0.0.1", port: 0, tls: { cert: "" } }, /^client\.tls\.cert must be /],
])("the options %j are rejected with the option's name", async (options, message) => {
  const rejected = { code: "QUORATE_OPTIONS_INVALID", message: expect.stringMatching(message) };
  // TypeScript rejects the last value, but JavaScript does not.
  await expect(serveNode(node, { client: options as ClientPortOptions })).rejects.toMatchObject(
    rejected,
  );
});

test("a listener that closes ends its connections, and can be closed twice", async () => {
  const { listener, endpoint } = await serve();
  await using client = connect<Shop>({ endpoints: [endpoint], timeoutMs: 100 });
  await client.call.counters.add(hit);
  await Promise.all([listener.close(1000), listener.close(1000)]);
  await expect(client.read.counters.get("hits")).rejects.toMatchObject({
    code: "QUORATE_UNREACHABLE",
  });
});

test("a client that does not read its responses does not keep a listener from closing", {
  timeout: 15_000,
}, async () => {
  const { listener } = await serve();
  await node.batch((call) => longNames(250).map((each) => call.counters.add(each)));
  const conditions = {
    consistency: "stale",
    forward: false,
    minIndex: 0,
    maxAgeMs: Infinity,
    timeoutMs: 1000,
  } as const;
  const { kind, content } = encodeRequest({
    type: "query",
    call: encodeCall({ path: "counters.all" }),
    conditions,
  });
  const requests = new MessageWriter("requests");
  for (let id = 1; id <= 30; id += 1) requests.add(id, kind, content);
  const queries = vi.spyOn(node.raft, "query");
  const socket = connectSocket(listener.address).on("error", () => {});
  onTestFinished(() => void socket.destroy());
  socket.write(Buffer.concat([helloFrame(), requests.take()]));
  await vi.waitFor(() => expect(queries).toHaveBeenCalledTimes(30), 10_000);
  await expect(listener.close(100)).resolves.toBeUndefined();
});
