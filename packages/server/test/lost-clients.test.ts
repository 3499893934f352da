// A command that waits in the queue of the leader does not outlive its client.

import { Hono } from "hono";
import { expect, onTestFinished, test, vi } from "vitest";
import { operation } from "../src/http/operation.ts";
import { callCommand } from "../src/http/state.ts";
import { serve } from "../src/index.ts";
import { Cluster, hit } from "./support/cluster.ts";

async function start() {
  const cluster = await Cluster.start();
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

const add = { path: "counters.add", input: hit };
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
