// The sockets in front of the HTTP interface: their bounds, and how they end.

import { connect, type Socket } from "node:net";
import { expect, test } from "vitest";
import type { HttpLimits } from "../../src/http/listener/limits.ts";
import { type HttpListener, listenHttp } from "../../src/http/listener/listener.ts";
import { FakeService } from "../support/fake-service.ts";

type TestListener = AsyncDisposable & {
  readonly listener: HttpListener;
  readonly service: FakeService;
};

async function listen(limits: Partial<HttpLimits> = {}): Promise<TestListener> {
  const service = new FakeService();
  const listener = await listenHttp({
    listen: { host: "127.0.0.1", port: 0 },
    handler: service.handle,
    onDefect: (error) => service.defects.push(error),
    limits,
  });
  return { listener, service, [Symbol.asyncDispose]: () => listener.close(0) };
}

function open({ listener }: TestListener): Socket {
  return connect(listener.address.port, listener.address.host).setEncoding("utf8");
}

/** Everything that arrives until the server closes the connection. */
async function received(socket: Socket): Promise<string> {
  let text = "";
  for await (const part of socket) text += String(part);
  return text;
}

/** Sends raw bytes and reads until the server closes the connection. */
function exchange(server: TestListener, request: string): Promise<string> {
  const socket = open(server);
  socket.write(request);
  return received(socket);
}

const increment =
  "POST /v1/counters/hits/increments HTTP/1.1\r\nhost: a\r\ncontent-type: application/json\r\ncontent-length: 8\r\n\r\n";

test.each([
  { name: "no HTTP", request: "hello\r\n\r\n", status: 400, code: "QUORATE_REQUEST_INVALID" },
  {
    name: "headers over 16 KiB",
    request: `GET /livez HTTP/1.1\r\nhost: a\r\nx: ${"y".repeat(20_000)}\r\n\r\n`,
    status: 431,
    code: "QUORATE_REQUEST_INVALID",
    reason: "headersTooLarge",
  },
  {
    name: "a method of proxies",
    request: "CONNECT localhost:80 HTTP/1.1\r\nhost: a\r\n\r\n",
    status: 400,
    code: "QUORATE_REQUEST_INVALID",
  },
  {
    name: "an unknown expectation",
    request: "GET /livez HTTP/1.1\r\nhost: a\r\nexpect: more\r\nconnection: close\r\n\r\n",
    status: 400,
    code: "QUORATE_REQUEST_INVALID",
  },
  {
    name: "HTTP/1.1 without a host",
    request: "GET /livez HTTP/1.1\r\nconnection: close\r\n\r\n",
    status: 400,
    code: "QUORATE_REQUEST_INVALID",
  },
  {
    name: "an impossible host",
    request: "GET /livez HTTP/1.1\r\nhost: a b\r\nconnection: close\r\n\r\n",
    status: 400,
    code: "QUORATE_REQUEST_INVALID",
  },
])("$name gets $status as a problem", async ({ request, status, code, reason }) => {
  await using listener = await listen();
  const response = await exchange(listener, request);
  expect(response).toContain(`HTTP/1.1 ${status}`);
  expect(response.toLowerCase()).toContain("content-type: application/problem+json");
  expect(response).toContain(JSON.stringify({ code, reason }).slice(1, -1));
});

test.each(["/livez", "/readyz"])(
  "a health check of %s over HTTP/1.0 needs no host",
  async (path) => {
    await using listener = await listen();
    expect(await exchange(listener, `GET ${path} HTTP/1.0\r\n\r\n`)).toContain("HTTP/1.1 200 ");
  },
);

test("an invalid request gets a response that says what is wrong in it", async () => {
  await using listener = await listen();
  const response = await exchange(
    listener,
    "GET /livez HTTP/1.1\r\nhost: a\r\ncontent-length: x\r\n\r\n",
  );
  expect(response).toContain(
    '"detail":"The request is not valid: Invalid character in Content-Length."',
  );
});

test("a URL or headers over the limit are 431", async () => {
  await using listener = await listen({ maxHeaderBytes: 200 });
  const text = "x".repeat(200);
  for (const request of [
    `GET /${text} HTTP/1.1\r\n\r\n`,
    `GET /livez HTTP/1.1\r\na: ${text}\r\n\r\n`,
  ]) {
    expect(await exchange(listener, request)).toContain("HTTP/1.1 431");
  }
});

test("headers that arrive too slowly are 408 as a problem", async () => {
  await using listener = await listen({ headersTimeoutMs: 20 });
  expect(await exchange(listener, "GET /livez HTTP/1.1\r\nhost: a\r\n")).toContain("HTTP/1.1 408");
});

test("a request that arrives too slowly is 408 as a problem", async () => {
  await using listener = await listen({ headersTimeoutMs: 20, requestTimeoutMs: 40 });
  const response = await exchange(listener, increment);
  expect(response).toContain("HTTP/1.1 408");
  expect(response).toContain('"code":"QUORATE_REQUEST_INVALID","reason":"timeout"');
  expect(listener.service.proposals).toBe(0);
});

test("closing waits for requests in progress, and tells their connections that this was the last", async () => {
  await using server = await listen();
  const { promise, resolve } = Promise.withResolvers<void>();
  server.service.gate = promise;
  const socket = open(server);
  socket.write(`${increment}{"by":`);
  await connected(server);
  server.service.draining = true;
  const closing = server.listener.close(10_000);
  socket.write("7}");
  resolve();
  const response = await received(socket);
  expect(response).toContain("HTTP/1.1 200");
  expect(response.toLowerCase()).toContain("connection: close");
  await closing;
  await expect(received(open(server))).rejects.toThrow("ECONNREFUSED");
});

test("closing gives up on requests that do not end in time", async () => {
  await using server = await listen();
  server.service.gate = new Promise(() => {});
  const socket = open(server);
  socket.write(`${increment}{"by":7}`);
  await connected(server);
  await server.listener.close(20);
  expect(await received(socket)).toBe("");
});

/** Resolves once the server has seen everything that was sent before. */
async function connected(server: TestListener): Promise<void> {
  const socket = open(server);
  socket.end("GET /livez HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n");
  await received(socket);
}
