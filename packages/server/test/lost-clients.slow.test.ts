// A command that waits in the queue of the leader does not outlive its client.

import {
  type CallRequest,
  decodeRequest,
  encodeCall,
  encodeRequest,
} from "@quorate/state/protocol";
import { Hono } from "hono";
import { expect, onTestFinished, test, vi } from "vitest";
import { operation } from "../src/http/operation.ts";
import { readJson } from "../src/http/requests/body.ts";
import { callCommand } from "../src/http/state.ts";
import { type ClientLimits, serve } from "../src/index.ts";
import { Cluster, hit } from "./support/cluster.ts";
import { RawClient } from "./support/raw-client.ts";

async function start(limits: Partial<ClientLimits> = {}) {
  const cluster = await Cluster.start(limits);
  onTestFinished(() => cluster.close());
  const { node } = cluster.member(cluster.leader);
  const { layer } = node.machine;
  // Holds all requests back, as a full pipeline does.
  const pause = () => {
    const submit = vi.spyOn(layer, "submit").mockImplementation(() => {});
    return function resume() {
      const submissions = submit.mock.calls.flat();
      submit.mockRestore();
      expect(submissions).not.toEqual([]);
      for (const submission of submissions) layer.submit(submission);
    };
  };
  return { cluster, node, pause };
}

test.each(["tcp", "http"] as const)("a client that leaves over %s", async (wire) => {
  const { cluster, node, pause } = await start();
  const client = cluster.connect(wire, [cluster.leader]);
  await cluster.settle(client.call.counters.add(hit));
  const resume = pause();
  const adding = client.call.counters.add(hit, { timeoutMs: 50 });
  await expect(cluster.settle(adding)).rejects.toMatchObject({ outcome: "unknown" });

  for (const { cut } of cluster.connections) cut("the client has ended");
  await cluster.clock.run(10);
  resume();

  expect(await cluster.settle(node.call.counters.add(hit))).toBe(2);
});

test("a client that gives up, and keeps its connection", async () => {
  const { cluster, pause } = await start();
  const client = cluster.connect("tcp", [cluster.leader]);
  await cluster.settle(client.call.counters.add(hit));
  const resume = pause();
  const patient = client.call.counters.add(hit);
  const adding = client.call.counters.add(hit, { timeoutMs: 50 });
  await expect(cluster.settle(adding)).rejects.toMatchObject({ outcome: "unknown" });

  await cluster.clock.run(10);
  resume();

  expect(await cluster.settle(patient)).toBe(2);
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(3);
});

test("a client that gives up on more commands than may be in flight", async () => {
  const { cluster, pause } = await start({ maxInFlight: 2 });
  const client = cluster.connect("tcp", [cluster.leader]);
  await cluster.settle(client.call.counters.add(hit));
  const resume = pause();
  const adding = [50, 60, 70, 80].map((timeoutMs) => client.call.counters.add(hit, { timeoutMs }));
  await cluster.settle(Promise.allSettled(adding));

  await cluster.clock.run(10);
  resume();

  expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
});

const add = { path: "counters.add", input: hit };
const write = { type: "write", request: encodeCall(add) } as const;
const cancel = { type: "cancel" } as const;

test("cancelled requests in flight have a limit too", async () => {
  const { cluster, node } = await start({ maxInFlight: 2 });
  const client = await RawClient.open(cluster, { id: cluster.leader });
  const submit = vi.spyOn(node.machine.layer, "submit").mockImplementation(() => {});

  for (let id = 1; id <= 10; id += 1) client.sendWithId(id, write, cancel);
  await cluster.clock.run(10);

  expect(submit).toHaveBeenCalledTimes(4);
});

test("the id of a cancelled command is used again", async () => {
  const { cluster, node, pause } = await start();
  const client = await RawClient.open(cluster, { id: cluster.leader });
  const resume = pause();
  client.sendWithId(1, write, cancel, write);
  await cluster.clock.run(10);

  resume();

  expect(await cluster.settle(node.call.counters.add(hit))).toBe(2);
  await cluster.clock.run(10);
  expect(client).toMatchObject({ responses: 1, codes: [] });
});

test("the response to a request does not drop a command with the same id", async () => {
  const { cluster, node, pause } = await start();
  const client = await RawClient.open(cluster, { id: cluster.leader });
  const resume = pause();
  client.sendWithId(1, { type: "status" }, write);
  await cluster.clock.run(10);

  resume();

  expect(await cluster.settle(node.call.counters.add(hit))).toBe(2);
});

const routes = new Hono()
  .post("/once", async (c) => c.json({ value: await callCommand(c, add) }))
  .post("/twice", async (c) =>
    c.json(await Promise.all([callCommand(c, add), callCommand(c, add)])),
  )
  .post("/insist", async (c) => {
    const value = await callCommand(c, add).catch(() => callCommand(c, add));
    return c.json({ value });
  });

test.each([
  ["/v1/call/counters/add", 0, { code: "QUORATE_ABORTED" }],
  ["/once", 0, { code: "QUORATE_ABORTED" }],
  ["/twice", 2, [1, 2]],
  ["/insist", 1, { value: 1 }],
])("an aborted request to %s has %i effects", async (path, effects, body) => {
  const { cluster, node, pause } = await start();
  const service = await serve(node, { access: "open", routes });
  const leaving = new AbortController();
  const request = new Request(`http://localhost${path}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(hit),
    signal: leaving.signal,
  });
  const resume = pause();
  const responding = Promise.resolve(service.handle(request));
  await cluster.clock.run(50);

  leaving.abort();
  resume();

  const response = await cluster.settle(responding);
  expect(await response.json()).toMatchObject(body);
  expect(await cluster.settle(node.call.counters.add(hit))).toBe(effects + 1);
});

test.each([
  ["a middleware", "/v1/call/counters/add"],
  ["a middleware", "/described"],
  ["its body", "/v1/call/counters/add"],
])("a request that is aborted while it waits for %s has no effect: %s", async (wait, path) => {
  const { cluster, node } = await start();
  const arrival = Promise.withResolvers<void>();
  const slowRoutes = new Hono()
    .use(async (_c, next) => {
      if (wait === "a middleware") await arrival.promise;
      await next();
    })
    .post("/described", operation({ summary: "Add", kind: "write", responses: {} }), async (c) =>
      c.json({ value: await callCommand(c, add) }),
    );
  const service = await serve(node, { access: "open", routes: slowRoutes });
  const leaving = new AbortController();
  const chunks = async function* () {
    await arrival.promise;
    yield Buffer.from(JSON.stringify(hit));
  };
  const request = new Request(`http://localhost${path}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: ReadableStream.from(chunks()),
    duplex: "half",
    signal: leaving.signal,
  });
  const responding = Promise.resolve(service.handle(request));
  await cluster.clock.run(50);

  leaving.abort();
  arrival.resolve();

  const response = await cluster.settle(responding);
  expect(await response.json()).toMatchObject({ code: "QUORATE_ABORTED", outcome: "none" });
  expect(await cluster.settle(node.call.counters.add(hit))).toBe(1);
});

/** Returns a request whose client leaves when `leave` is called. */
function leavingRequest() {
  const leaving = new AbortController();
  const request = new Request("http://localhost/", { method: "POST", signal: leaving.signal });
  return { request, leave: () => leaving.abort() };
}

test("a command that a handler leaves behind runs after the response", async () => {
  const { cluster, node, pause } = await start();
  const accepting = new Hono().post("/", (c) => {
    callCommand(c, add).catch(() => {});
    return c.body(null, 202);
  });
  const service = await serve(node, { access: "open", routes: accepting });
  const { request, leave } = leavingRequest();
  const resume = pause();
  expect(await service.handle(request)).toMatchObject({ status: 202 });

  // The server of Node destroys every response that is complete.
  leave();
  resume();
  await cluster.clock.run(10);

  expect(await cluster.settle(node.call.counters.add(hit))).toBe(2);
});

test("a series that begins with the first node.call of a process is not cut short", async () => {
  const { cluster, node } = await start();
  const { request, leave } = leavingRequest();
  const series = new Hono().post("/", async (c) => {
    await node.call.counters.add(hit);
    const adding = callCommand(c, add);
    leave();
    return c.json({ value: await adding });
  });
  const service = await serve(node, { access: "open", routes: series });

  const response = await cluster.settle(Promise.resolve(service.handle(request)));

  expect(await response.json()).toEqual({ value: 2 });
});

test("a series that begins in a middleware is not cut short", async () => {
  const { cluster, node } = await start();
  const { request, leave } = leavingRequest();
  const series = new Hono()
    .use(async (c, next) => {
      await callCommand(c, add);
      leave();
      await next();
    })
    .post("/", operation({ summary: "Add", kind: "write", responses: {} }), async (c) => {
      await readJson(c);
      return c.json({ value: await callCommand(c, add) });
    });
  const service = await serve(node, { access: "open", routes: series });

  const response = await cluster.settle(Promise.resolve(service.handle(request)));

  expect(await response.json()).toEqual({ value: 2 });
});

// The leader asks before it queues a retry, before it logs its start, and before it runs it.
test.each([1, 2])("a retry that is dropped after %i checks ends at once", async (patience) => {
  const { cluster, node } = await start();
  const request = encodeCall(add, { key: "key", beganMs: 0 });
  const retry = encodeRequest({ ...(decodeRequest(request) as CallRequest), isRetry: true });
  let questions = 0;
  const running = node.runRequest(retry, { hasLeft: () => (questions += 1) > patience });

  await expect(cluster.settle(running)).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
});
