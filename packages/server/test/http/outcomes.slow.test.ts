// The outcome in a problem describes the whole request, and not only its last error.

import { once } from "node:events";
import { connect as connectSocket } from "node:net";
import { connect } from "@quorate/client";
import { contentType } from "@quorate/client/protocol";
import { codeOf, QuorateError } from "@quorate/contracts";
import { locks } from "@quorate/locks";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { type Context, type Handler, Hono, type MiddlewareHandler } from "hono";
import { HTTPException } from "hono/http-exception";
import { requestId } from "hono/request-id";
import { timeout } from "hono/timeout";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { callBatch, readJson, type ServiceEnv } from "../../src/http/index.ts";
import { serve, type ServeOptions } from "../../src/index.ts";
import { call, read } from "../support/callers.ts";
import { Cluster, hit, type Shop, shop } from "../support/cluster.ts";
import { singleMember } from "../support/single-member.ts";

const write = (c: Context) => call.counters.add(hit, c);
const rejectedWrite = (c: Context) => call.counters.add({ name: "hits", by: -9 }, c);
const batch = (c: Context) => callBatch(c, [{ path: "counters.add", input: hit }]);
const ignore = (): void => {};

const unknown = { status: 504, outcome: "unknown", retryable: false };
const none = { status: 503, outcome: "none", retryable: true };

function retryable(code = "QUORATE_BUSY"): QuorateError {
  return new QuorateError<string>({ code, message: "Not now.", hint: "", retryable: true });
}

/** Returns a handler that does some work, and then throws. */
function failingAfter(work: (c: Context) => unknown, error: Error = retryable()): Handler {
  return async (c) => {
    await work(c);
    throw error;
  };
}

/** Returns an app whose middleware throws after the route has responded. */
function failingAfterRoute(error: Error): Hono {
  return new Hono().use(async (_c, next) => {
    await next();
    throw error;
  });
}

async function start(options: ServeOptions) {
  const node = await singleMember();
  const service = await serve(node, { access: "open", http: 0, ...options });
  onTestFinished(() => service.close());
  const url = service.url ?? "";
  const post = (path = "/own") =>
    fetch(url + path, { method: "POST", redirect: "manual", headers: { prefer: "redirect" } });
  return { node, url, post };
}

describe.each([
  ["a command", write],
  ["a batch", batch],
])("an error after %s", (_kind, run) => {
  test.each([
    ["QUORATE_BUSY", "unknown", unknown],
    ["QUORATE_NOT_LEADER", "unknown", unknown],
    ["QUORATE_BUSY", "none", none],
  ] as const)("%s keeps the outcome %s of a caught failure", async (code, outcome, expected) => {
    const handler = failingAfter((c) => run(c).catch(ignore), retryable(code));
    const { node, post } = await start({ routes: new Hono().post("/own", handler) });
    const failure = new QuorateError({ code: "QUORATE_CLOSED", message: "Closed.", outcome });
    vi.spyOn(node, "runRequest").mockRejectedValue(failure);
    expect(await (await post()).json()).toMatchObject(expected);
  });

  test("has an unknown outcome while the write is in flight", async () => {
    const handler = failingAfter((c) => void run(c).catch(ignore));
    const { post } = await start({ routes: new Hono().post("/own", handler) });
    expect(await (await post()).json()).toMatchObject(unknown);
  });
});

test.each([
  ["a rejected command", (c: Context) => rejectedWrite(c).catch(ignore), none],
  ["a query", (c: Context) => read.counters.get("hits", c), none],
  [
    "a write and a rejection",
    (c: Context) => Promise.allSettled([write(c), rejectedWrite(c)]),
    unknown,
  ],
])("an error after %s has the outcome of the whole request", async (_kind, work, expected) => {
  const { post } = await start({ routes: new Hono().post("/own", failingAfter(work)) });
  expect(await (await post()).json()).toMatchObject(expected);
});

test.each([
  ["a write", write, 504],
  ["no write", ignore, 307],
])("a lost leadership after %s has the right status", async (_kind, work, status) => {
  const details = { leaderId: "b" };
  const error = new QuorateError({ code: "QUORATE_NOT_LEADER", message: "b leads.", details });
  const { node, post } = await start({
    routes: new Hono().post("/own", failingAfter(work, error)),
  });
  vi.spyOn(node.addresses, "of").mockReturnValue({ http: "http://b.test" });
  expect((await post()).status).toBe(status);
});

test("a write without the context counts for its own request, and for no other", async () => {
  const routes = new Hono()
    .post(
      "/write",
      failingAfter(() => node.call.counters.add(hit)),
    )
    .post(
      "/batch",
      failingAfter(() => node.batch((plan) => [plan.counters.add(hit)])),
    )
    .post(
      "/rejected",
      failingAfter(() => node.call.counters.add({ ...hit, by: -9 }).catch(ignore)),
    )
    .post(
      "/beside",
      failingAfter(() => post("/write")),
    );
  const { node, post }: Awaited<ReturnType<typeof start>> = await start({ routes });
  const problems = [];
  for (const path of ["/write", "/write", "/batch", "/rejected", "/beside"]) {
    problems.push(await (await post(path)).json());
  }
  expect(problems).toMatchObject([unknown, unknown, unknown, none, none]);
});

test("a job counts for the request that has started it", async () => {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  const { node } = cluster.member(cluster.leader);
  const work = () => node.call.counters.add(hit);
  const job = () => locks(node, { clock: cluster.clock }).runOnce("job", { dueAt: 1 }, work);
  const routes = new Hono().post("/own", failingAfter(job));
  const service = await serve(node, { access: "open", routes });
  // The first write after the start of a server counts for all requests.
  await cluster.settle(work());

  const request = new Request("http://localhost/own", { method: "POST" });
  const response = await cluster.settle(Promise.resolve(service.handle(request)));

  expect(await response.json()).toMatchObject(unknown);
});

test("a node that does not lead rejects parallel calls with the outcome none", async () => {
  const node = await startNode({
    cluster: "counting",
    id: "a",
    members: { a: "a", b: "b", c: "c" },
    state: shop,
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("a"),
    onEvent: ignore,
  });
  const work = (c: Context) => Promise.all([read.counters.get("hits", c), write(c), batch(c)]);
  await using service = await serve(node, {
    access: "open",
    routes: new Hono().post("/own", failingAfter(work)),
  });
  // Prevent forwarding, or the writes would still be waiting for a leader when the read fails.
  const init = { method: "POST", headers: { prefer: "redirect" } };
  const response = await service.handle(new Request("http://localhost/own", init));
  expect(await response.json()).toMatchObject({ status: 503, outcome: "none" });
});

test.each([
  ["QUORATE_RATE_LIMITED", retryable("QUORATE_RATE_LIMITED")],
  ["an HTTPException with 308", new HTTPException(308)],
  ["an HTTPException with 408", new HTTPException(408)],
  ["an HTTPException with 503", new HTTPException(503)],
])("%s after a write does not invite a retry", async (_kind, error) => {
  const { post } = await start({ routes: new Hono().post("/own", failingAfter(write, error)) });
  const response = await post();
  expect([response.status, response.headers.get("retry-after")]).toEqual([504, null]);
  expect(await response.json()).toMatchObject(unknown);
});

test.each([
  ["after a write", 504, write],
  ["without a write", 503, ignore],
])("the 503 of an application's onError %s has the status %i", async (_when, status, work) => {
  const routes = new Hono().post("/own", failingAfter(work)).onError((_, c) => c.text("", 503));
  const { post } = await start({ routes });
  expect((await post()).status).toBe(status);
});

test.each([
  ["a problem", retryable()],
  ["Hono's timeout", undefined],
])("a write that would begin after %s is rejected", async (_kind, error) => {
  const responded = Promise.withResolvers<void>();
  const written = Promise.withResolvers<unknown>();
  const routes = new Hono().use(timeout(1, new HTTPException(408))).post("/own", async (c) => {
    written.resolve(responded.promise.then(() => write(c)).catch(codeOf));
    if (error !== undefined) throw error;
    return c.json(await written.promise);
  });
  const { node, post } = await start({ routes });
  expect((await post()).status).toBe(error === undefined ? 408 : 503);
  responded.resolve();
  expect(await written.promise).toBe("QUORATE_ABORTED");
  expect(await node.read.counters.get("hits")).toBeUndefined();
});

describe("a middleware that writes after the route has failed", () => {
  const startWith = (middleware: MiddlewareHandler) =>
    start({
      beforeAuthentication: [requestId()],
      routes: new Hono().use(middleware).post("/own", failingAfter(ignore)),
    });

  test("makes the outcome unknown", async () => {
    const { post } = await startWith(async (c, next) => {
      await next();
      await write(c);
    });
    const response = await post();
    expect(await response.json()).toMatchObject({ ...unknown, code: "QUORATE_BUSY" });
    expect(response.headers.has("retry-after")).toBe(false);
    expect(response.headers.has("x-request-id")).toBe(true);
  });

  test("may write after it has sent its own response", async () => {
    const responded = Promise.withResolvers<Context>();
    const { post } = await startWith(async (c, next) => {
      await next();
      c.res = c.json("accepted", 202);
      responded.resolve(c);
    });
    expect((await post()).status).toBe(202);
    expect(await write(await responded.promise)).toBe(1);
  });

  test("may send its own response", async () => {
    const { post } = await startWith(async (c, next) => {
      await next();
      c.res = c.json(await write(c), 201);
    });
    expect((await post()).status).toBe(201);
  });
});

test.each([
  ["PATCH", "/v1/cluster/members/a", '{"priority":1}'],
  ["POST", "/v1/cluster/leader-transfer", "{}"],
  ["POST", "/v1/cluster/migrations", "{}"],
])("an error after %s %s has an unknown outcome", async (method, path, body) => {
  const { node, url } = await start({ routes: failingAfterRoute(retryable()), onDefect: ignore });
  // A single member has no other voter.
  vi.spyOn(node.raft, "transferLeadership").mockResolvedValue({ leaderId: "b", term: 2 });
  const headers = { "content-type": "application/json" };
  const response = await fetch(url + path, { method, headers, body });
  expect(await response.json()).toMatchObject(unknown);
});

test.each([
  ["a problem", retryable("QUORATE_FORBIDDEN")],
  ["an HTTPException", new HTTPException(403)],
])("a client does not take %s after its write for a rejection", async (_kind, error) => {
  let hasFailed = false;
  const routes = new Hono().use(async (_c, next) => {
    await next();
    if (hasFailed || (await node.read.counters.get("hits")) === undefined) return;
    hasFailed = true;
    throw error;
  });
  const { node, url } = await start({ routes });
  await using client = connect<Shop>({ endpoints: [url] });
  // The client retries the call in its session, and receives the first result.
  expect(await client.call.counters.add(hit)).toBe(1);
  expect(hasFailed).toBe(true);
});

test.each([
  ["another content type", "text/plain"],
  ["an invalid body", contentType],
])("/v1/client reports an unknown outcome for %s after a write", async (_kind, type) => {
  const routes = new Hono().use(async (c, next) => {
    await write(c);
    await next();
  });
  const { url } = await start({ routes });
  const headers = { "content-type": type };
  const response = await fetch(`${url}/v1/client`, { method: "POST", headers });
  expect(await response.json()).toMatchObject(unknown);
});

test.each([
  ["QUORATE_BUSY", "retry-after"],
  ["QUORATE_NOT_LEADER", "location"],
  ["QUORATE_NOT_LEADER", "raft-leader"],
])("an error after %s does not keep its header %s", async (code, header) => {
  const first = new QuorateError<string>({
    code,
    message: "",
    hint: "",
    details: { leaderId: "b" },
  });
  const second = new QuorateError({ code: "QUORATE_CLOSED", message: "", outcome: "unknown" });
  const { node, post } = await start({
    beforeAuthentication: [requestId()],
    routes: failingAfterRoute(second).post("/own", failingAfter(ignore, first)),
  });
  vi.spyOn(node.addresses, "of").mockReturnValue({ http: "http://b.test" });
  const response = await post();
  expect(await response.json()).toMatchObject({ status: 504, outcome: "unknown" });
  expect(response.headers.get(header)).toBeNull();
  expect(response.headers.has("x-request-id")).toBe(true);
});

describe("a request whose body turns out to be invalid HTTP", () => {
  /** Sends the invalid bytes once `before` has resolved. Returns the response and the context. */
  async function breakOffAfter(before: (c: Context) => unknown) {
    const waiting = Promise.withResolvers<Context>();
    const routes = new Hono<ServiceEnv>().post("/own", async (c) => {
      await before(c);
      c.env.incoming?.once("resume", () => waiting.resolve(c));
      await readJson(c).catch(ignore);
      return c.body(null);
    });
    const { url } = await start({ routes });
    const socket = connectSocket(Number(new URL(url).port), "127.0.0.1").on("error", ignore);
    let response = "";
    socket.on("data", (bytes) => {
      response += String(bytes);
    });
    socket.write("POST /own HTTP/1.1\r\nhost: localhost\r\ntransfer-encoding: chunked\r\n\r\n");
    const c = await waiting.promise;
    socket.write("not a chunk\r\n");
    await once(socket, "close");
    return { response, c };
  }

  test("gets no problem if it has written", async () => {
    expect((await breakOffAfter(write)).response).toBe("");
  });

  test("cannot write after its problem", async () => {
    const { response, c } = await breakOffAfter(ignore);
    expect(response).toContain('"outcome":"none"');
    await expect(write(c)).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
  });
});
