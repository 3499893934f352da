// h2load keeps its connections from one sample to the next.
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import { findFreePorts } from "@quorate/testkit/ports";
import { expect, onTestFinished, test } from "vitest";
import { KeptConnections } from "../src/kept-connections.ts";

const plan = { inFlight: 1, connections: 1, forMs: 1 };

async function startServer(respond: RequestListener = (_, response) => response.end()) {
  const [port] = await findFreePorts(1);
  const server = createServer({ keepAliveTimeout: 0 }, respond).listen(port, "127.0.0.1");
  onTestFinished(() => server[Symbol.asyncDispose]());
  const closings: Promise<unknown>[] = [];
  server.on("connection", (socket) => {
    closings.push(new Promise((resolve) => socket.once("close", resolve)));
  });
  await once(server, "listening");
  return { request: { url: `http://127.0.0.1:${port}/`, flags: ["--h1"] }, closings };
}

test("a second sample reuses the first one's connection, which is closed on disposal", async () => {
  const { request, closings } = await startServer();
  await using connections = new KeptConnections();

  await connections.run(request, plan);
  const second = await connections.run(request, plan);
  await connections[Symbol.asyncDispose]();

  expect(second.completed).toBeGreaterThan(0);
  expect(await Promise.all(closings)).toHaveLength(1);
});

test("the load moves to a new leader", async () => {
  const oldLeader = await startServer();
  const newLeader = await startServer();
  await using connections = new KeptConnections();

  await connections.run(oldLeader.request, plan);
  await connections.run(newLeader.request, plan);

  expect(newLeader.closings).toHaveLength(1);
  expect(await Promise.all(oldLeader.closings)).toHaveLength(1);
});

test("a sample fails if the server drops its connections", async () => {
  const { request } = await startServer(({ socket }) => socket.destroy());
  await using connections = new KeptConnections();

  await expect(connections.run(request, plan)).rejects.toThrow("lost its connections");
});
