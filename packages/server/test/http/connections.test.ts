// Clients that keep connections, send without reading, or read nothing: each costs a bounded
// amount, and health checks go on.

import { connect, type Socket } from "node:net";
import { PassThrough } from "node:stream";
import { eventually } from "@quorate/testkit/eventually";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { HttpLimits } from "../../src/http/listener/limits.ts";
import { type HttpListener, listenHttp } from "../../src/http/listener/listener.ts";
import { respondToClientError } from "../../src/http/responses/early-problems.ts";
import { FakeService } from "../support/fake-service.ts";

let service: FakeService;
let listener: HttpListener;
const sockets = new Set<Socket>();

async function listen(limits: Partial<HttpLimits>): Promise<void> {
  service = new FakeService({ limits });
  listener = await listenHttp({
    listen: { host: "127.0.0.1", port: 0 },
    handler: service.handle,
    onDefect: (error) => service.defects.push(error),
    limits,
  });
}

beforeEach(() => sockets.clear());
afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  await listener.close(0);
});

/** A client whose responses grow in `text` while `socket` flows. */
class TestClient {
  readonly socket: Socket;
  text = "";
  isClosed = false;

  constructor(options: { readonly reads?: boolean } = {}) {
    this.socket = connect(listener.address.port, listener.address.host).setEncoding("utf8");
    sockets.add(this.socket);
    this.socket.on("close", () => {
      this.isClosed = true;
    });
    this.socket.on("error", () => {});
    if (options.reads !== false) this.socket.on("data", (part: string) => (this.text += part));
  }

  /** Sends the beginning of a write, with this many bytes of its body. */
  sendPart(bytes: number): this {
    const headers = [
      "host: localhost",
      "content-type: application/json",
      `content-length: ${bytes + 1}`,
    ].join("\r\n");
    this.socket.write(`PUT /v1/registers/r HTTP/1.1\r\n${headers}\r\n\r\n${" ".repeat(bytes)}`);
    return this;
  }

  send(...requests: readonly string[]): this {
    this.socket.write(
      requests.map((request) => `${request} HTTP/1.1\r\nhost: localhost\r\n\r\n`).join(""),
    );
    return this;
  }

  statuses(): readonly number[] {
    return [...this.text.matchAll(/HTTP\/1\.1 (\d+)/g)].map(([, status]) => Number(status));
  }

  async received(...statuses: readonly number[]): Promise<void> {
    const expected = statuses.join();
    await eventually(`responses ${expected}`, () =>
      this.statuses().join() === expected ? true : undefined,
    );
  }

  closed(): Promise<true> {
    return eventually("the connection is closed", () => (this.isClosed ? true : undefined));
  }
}

/**
 * A snapshot that never ends; `reads` counts the clients that are being sent it, `ends` those that
 * no longer are.
 */
function endlessSnapshot(): { reads: number; ends: number } {
  const state = { reads: 0, ends: 0 };
  const configuration = { voters: ["n1"], learners: [] };
  const snapshot = {
    clusterId: "c1",
    index: 8,
    term: 2,
    configuration,
    sizeBytes: 2 ** 40,
    checksum: 99,
  };
  const chunks = async function* (): AsyncIterable<Uint8Array> {
    state.reads += 1;
    try {
      for (;;) yield new Uint8Array(256 * 1024);
    } finally {
      state.reads -= 1;
      state.ends += 1;
    }
  };
  service.snapshot = { snapshot, chunks };
  return state;
}

const watch = "GET /v1/watch?counter=hits";
const snapshot = "GET /v1/cluster/snapshot";

test("where all connections are taken, the longest idle one makes room", async () => {
  await listen({ maxConnections: 2 });
  const silent = new TestClient();
  await new TestClient().send("GET /livez").received(200);
  await new TestClient().send("GET /livez").received(200);
  expect(await silent.closed()).toBe(true);
});

test("a connection is idle since its latest response, not since it was opened", async () => {
  await listen({ maxConnections: 2 });
  const first = new TestClient().send("GET /livez");
  await first.received(200);
  const second = new TestClient().send("GET /livez");
  await second.received(200);
  await first.send("GET /livez").received(200, 200);
  await new TestClient().send("GET /livez").received(200);
  expect(await second.closed()).toBe(true);
  expect(first.isClosed).toBe(false);
});

test("watches leave connections for health checks, and other requests are 503", async () => {
  await listen({ maxConnections: 3, probeConnections: 1 });
  for (let i = 0; i < 2; i += 1) await new TestClient().send(watch).received(200);
  const client = new TestClient().send("GET /v1/counters/hits", "GET /livez", "GET /readyz");
  await client.received(503, 200, 200);
  expect(client.text).toContain('"code":"QUORATE_BUSY"');
});

test("an EventSource that finds no free connection gets an empty stream", async () => {
  await listen({ maxConnections: 2, probeConnections: 1 });
  await new TestClient().send(watch).received(200);
  const url = `http://127.0.0.1:${listener.address.port}/v1/watch?counter=hits`;
  const headers = { accept: "text/event-stream", "last-event-id": "1" };
  const response = await fetch(url, { headers });
  expect(response.headers.get("content-type")).toBe("text/event-stream");
  expect([response.status, await response.text()]).toEqual([200, ""]);
});

test("one watch more than allowed is 503 and says what to do", async () => {
  await listen({ maxWatches: 1 });
  await new TestClient().send(watch).received(200);
  const rejected = new TestClient().send(watch);
  await rejected.received(503);
  expect(rejected.text).toContain("`http.maxWatches`");
});

test("a write that arrives slowly makes room for other requests", async () => {
  await listen({ maxConnections: 3, probeConnections: 1 });
  await new TestClient().send(watch).received(200);
  const slow = new TestClient().sendPart(1);
  // The response comes after the part has arrived.
  await new TestClient().send("GET /livez").received(200);
  await new TestClient().send("GET /v1/counters/hits").received(404);
  await slow.received(503);
  expect(slow.text).toContain('"outcome":"none"');
  expect(await slow.closed()).toBe(true);
  expect(service.proposals).toBe(0);
});

test("the longest of many waits makes room for other requests when it takes unusually long", async () => {
  await listen({ maxConnections: 3, probeConnections: 1 });
  const [first, second] = [new TestClient(), new TestClient()];
  await first.send(watch).received(200);
  await second.send(watch).received(200);
  await new TestClient().send("GET /v1/counters/hits").received(503);
  const now = performance.now();
  using _ = vi.spyOn(performance, "now").mockReturnValue(now + 6000);
  await new TestClient().send("GET /v1/counters/hits").received(404);
  expect(await first.closed()).toBe(true);
  expect(second.isClosed).toBe(false);
});

test("requests of one connection are served one after the other, and too many of them end it", async () => {
  await listen({ maxPipelined: 3 });
  const gate = Promise.withResolvers<void>();
  service.gate = gate.promise;
  const add = "POST /v1/counters/hits/increments";
  const client = new TestClient().send(add, add, "GET /livez");
  await eventually("the first request is under way", () =>
    service.proposals > 0 ? true : undefined,
  );
  await new TestClient().send("GET /livez").received(200);
  expect(service.proposals).toBe(1);
  gate.resolve();
  await client.received(200, 200, 200);
  expect(service.proposals).toBe(2);
  expect(await new TestClient().send(watch, add, add, add).closed()).toBe(true);
  expect(service.proposals).toBe(2);
});

test("at the limit of snapshots in progress, a further snapshot is 503", async () => {
  await listen({ maxSnapshots: 1 });
  const state = endlessSnapshot();
  new TestClient({ reads: false }).send(snapshot);
  await eventually("the snapshot is being sent", () => (state.reads === 1 ? true : undefined));
  await new TestClient().send(snapshot).received(503);
  expect(state).toEqual({ reads: 1, ends: 0 });
});

test("a client that does not read its snapshot is cut off, and does not keep others from theirs", async () => {
  await listen({ maxSnapshots: 1, responseTimeoutMs: 100 });
  const state = endlessSnapshot();
  // A poll could miss a read in progress, which lasts only until the timeout.
  new TestClient({ reads: false }).send(snapshot);
  await expect.poll(() => state).toEqual({ reads: 0, ends: 1 });
  new TestClient({ reads: false }).send(snapshot);
  await expect.poll(() => state).toEqual({ reads: 0, ends: 2 });
});

test("where clients leave too many bytes unread, the oldest response is cut off", async () => {
  await listen({ maxBufferedBytes: 1000 });
  const state = endlessSnapshot();
  new TestClient({ reads: false }).send(snapshot);
  const probe = new TestClient();
  const isGivenUp = await eventually("the snapshot is given up", () => {
    probe.send("GET /livez");
    return state.ends === 1 ? true : undefined;
  });
  expect(isGivenUp).toBe(true);
});

test("where unfinished writes need too much memory, the oldest is 503", async () => {
  await listen({ maxBufferedBytes: 1000 });
  const [first, second] = [new TestClient().sendPart(600), new TestClient()];
  await new TestClient().send("GET /livez").received(200);
  expect(first.statuses()).toEqual([]);
  second.sendPart(600);
  await first.received(503);
  expect(second.statuses()).toEqual([]);
});

test("an idle connection is closed after its time", async () => {
  await listen({ keepAliveTimeoutMs: 1 });
  const client = new TestClient().send("GET /livez");
  expect(await client.closed()).toBe(true);
  expect(client.text).toContain("Keep-Alive: timeout=0");
});

test("a connection with an invalid request ends also if its client does not end it", () => {
  vi.useFakeTimers();
  const socket = new PassThrough({ allowHalfOpen: true });
  respondToClientError(new Error("no HTTP"), socket);
  expect(String(socket.read())).toContain("HTTP/1.1 400");
  vi.advanceTimersByTime(1000);
  expect(socket.destroyed).toBe(true);
  vi.useRealTimers();
});

test.each(["NONSENSE", "CONNECT a:1"])(
  "a write that is rejected together with %s has no effect",
  async (line) => {
    await listen({});
    const client = new TestClient().send("POST /v1/counters/hits/increments", line);
    await client.received(400);
    await new TestClient().send("GET /v1/counters/hits").received(404);
    expect(client.text).toContain('"outcome":"none"');
    expect(service.proposals).toBe(0);
  },
);

test.each([
  ["a complete write", "POST /v1/counters/hits/increments HTTP/1.1"],
  [
    "a write that ignores its body",
    "DELETE /v1/counters/hits HTTP/1.1\r\ntransfer-encoding: chunked",
  ],
])(
  "invalid bytes after the proposal of %s close the connection without a rejection",
  async (_name, head) => {
    await listen({});
    service.gate = new Promise(() => {});
    const client = new TestClient();
    client.socket.write(`${head}\r\nhost: localhost\r\n\r\n`);
    await eventually("the write is proposed", () => (service.proposals > 0 ? true : undefined));
    await client.send("NONSENSE").closed();
    expect(client.text).toBe("");
  },
);
