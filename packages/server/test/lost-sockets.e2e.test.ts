// Repeats the tests in `lost-clients.slow.test.ts` using a real HTTP server and sockets.

import { once } from "node:events";
import { connect } from "node:net";
import { Hono } from "hono";
import { expect, onTestFinished, test, vi } from "vitest";
import type { ServiceEnv } from "../src/http/context.ts";
import { callCommand } from "../src/http/state.ts";
import { serve } from "../src/index.ts";
import { Cluster, hit } from "./support/cluster.ts";

const add = { path: "counters.add", input: hit };

function post(path: string): string {
  const body = JSON.stringify(hit);
  const headers = `content-type: application/json\r\ncontent-length: ${body.length}`;
  return `POST ${path} HTTP/1.1\r\nhost: localhost\r\n${headers}\r\n\r\n${body}`;
}

const call = post("/v1/call/counters/add");

test.each([
  { when: "is reset", sent: call, end: "resetAndDestroy", effects: 0 },
  { when: "is closed for writing", sent: call, end: "end", effects: 0 },
  { when: "is closed with pipelined requests", sent: call.repeat(3), end: "destroy", effects: 0 },
  { when: "has received 202", sent: post("/later"), end: "resume", effects: 1 },
] as const)("a socket that $when leaves $effects effects", async ({ sent, end, effects }) => {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  const { node } = cluster.member(cluster.leader);
  const closed = Promise.withResolvers<void>();
  const routes = new Hono<ServiceEnv>()
    .use((c, next) => {
      c.env.outgoing?.once("close", closed.resolve);
      return next();
    })
    .post("/later", (c) => {
      callCommand(c, add).catch(() => {});
      return c.body(null, 202);
    });
  const service = await serve(node, {
    access: "open",
    routes,
    http: { host: "127.0.0.1", port: 0 },
  });
  onTestFinished(() => cluster.settle(service.close()));
  const { layer } = node.machine;
  const submit = vi.spyOn(layer, "submit").mockImplementation(() => {});
  const socket = connect(Number(new URL(service.url ?? "").port), "127.0.0.1").on(
    "error",
    () => {},
  );
  await once(socket, "connect");
  socket.write(sent);
  await vi.waitUntil(() => submit.mock.calls.length > 0);

  socket[end]();
  await closed.promise;
  const submissions = submit.mock.calls.flat();
  submit.mockRestore();
  for (const submission of submissions) layer.submit(submission);
  await cluster.clock.run(10);

  expect(await cluster.settle(node.call.counters.add(hit))).toBe(effects + 1);
});
