// The transport finds a working broker again, whatever happened to the others or to the clock.

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { Authority } from "@quorate/testkit/certificates";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { readOptions } from "../src/options.ts";
import { NatsServer } from "../src/test-server.ts";
import { tlsConfig, write } from "./host-names.ts";
import { type Actor, eventsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

function untilConnectedTo(actor: Actor, { url }: NatsServer): Promise<void> {
  return eventually(() => expect(eventsOf(actor, "brokerConnected").at(-1)?.broker).toBe(url));
}

test("a listed broker that was down at startup is used later", async () => {
  await using stage = await Stage.open();
  await using late = await NatsServer.start();
  await late.kill();
  const servers = [late.url, stage.broker.url];
  // Brokers are dialled in a random order, so it takes many nodes to cover both orders.
  const starting = Array.from({ length: 16 }, (_, n) => stage.start(`n${n}`, { servers }));
  const nodes = await Promise.all(starting);
  await Promise.all(nodes.map((node) => untilConnectedTo(node, stage.broker)));
  await late.restart();
  await stage.broker.kill();
  await Promise.all(nodes.map((node) => untilConnectedTo(node, late)));
  expect(nodes.filter(({ transport }) => transport.isConnected)).toHaveLength(16);
});

test("the transport reconnects after the clock is set back", async () => {
  await using stage = await Stage.open();
  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 3_600_000);
  onTestFinished(() => clock.mockRestore());
  const n1 = await stage.start("n1");
  await untilConnectedTo(n1, stage.broker);
  clock.mockRestore();
  await stage.broker.restart();
  await stage.untilDelivered(await stage.start("n2"), n1);
  expect(n1.transport.isConnected).toBe(true);
});

test.each(["ca", "caFile"])(
  "resets just before TLS are survived with a path in %s",
  async (key) => {
    await using stage = await Stage.open();
    const greeting = { version: "2.10.0", proto: 1, max_payload: 2 ** 20, tls_required: true };
    let resets = 0;
    await using proxy = createServer((socket) => {
      socket.on("error", () => {}).write(`INFO ${JSON.stringify(greeting)}\r\n`);
      // Wait for one poll phase, in which the transport reads the greeting.
      setImmediate(() => setImmediate(() => socket.resetAndDestroy()));
      resets += 1;
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    const servers = `tls://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    const crashes: Error[] = [];
    const onCrash = (error: Error) => crashes.push(error);
    process.on("uncaughtExceptionMonitor", onCrash);
    onTestFinished(() => void process.off("uncaughtExceptionMonitor", onCrash));
    await stage.start("n1", { servers, tls: { [key]: write(new Authority().pem) } });
    await eventually(() => expect(resets).toBeGreaterThan(20));
    expect(crashes).toEqual([]);
  },
);

test("a certificate file that was broken and then renewed is used for the next connection", async () => {
  const [old, renewed] = [new Authority("Old"), new Authority("Renewed")];
  await using stage = await Stage.open(tlsConfig(old));
  const ca = write(old.pem);
  const n1 = await stage.start("n1", { servers: `localhost:${stage.broker.port}`, tls: { ca } });
  await eventually(() => expect(n1.transport.isConnected).toBe(true));
  writeFileSync(ca, "");
  await stage.broker.configure(tlsConfig(renewed));
  await stage.broker.restart();
  writeFileSync(ca, renewed.pem);
  await eventually(() => expect(eventsOf(n1, "brokerConnected")).toHaveLength(2));
});

test("a node leaves a broker that refuses its subscriptions for one that accepts them", async () => {
  await using stage = await Stage.open();
  await using other = await NatsServer.start();
  await other.kill();
  const servers = [stage.broker.url, other.url];
  const n1 = await stage.start("n1", { servers, isDiscoverable: true });
  await untilConnectedTo(n1, stage.broker);
  await stage.broker.configure("max_subscriptions: 1");
  await stage.broker.restart();
  await eventually(() => expect(eventsOf(n1, "brokerUnreachable")).toMatchObject([atLimit]));
  await other.restart();
  await untilConnectedTo(n1, other);
  expect(eventsOf(n1, "brokerConnected")).toHaveLength(2);
});

const atLimit = { reason: "rejected", detail: expect.stringContaining("max_subscriptions") };

test.each([true, false])(
  "start rejects if a shared connection has no subscriptions left (discoverable: %s)",
  async (isDiscoverable) => {
    await using stage = await Stage.open("max_subscriptions: 1");
    const connection = await stage.connect();
    connection.subscribe("orders");
    const n1 = stage.prepare("n1", { connection, isDiscoverable });
    await expect(n1.start()).rejects.toMatchObject({
      details: { reason: "rejected" },
      message: expect.stringContaining("max_subscriptions"),
    });
    expect(eventsOf(n1, "brokerConnected")).toEqual([]);
  },
);

test("a subscription that's refused after a reconnect is retried until there's room", async () => {
  await using stage = await Stage.open();
  const connection = await stage.connect({ maxReconnectAttempts: -1, reconnectTimeWait: 10 });
  const orders = connection.subscribe("orders");
  const n1 = await stage.start("n1", { connection });
  await stage.broker.configure("max_subscriptions: 1");
  await stage.broker.restart();
  await eventually(() => expect(eventsOf(n1, "brokerUnreachable")).toMatchObject([atLimit]));
  expect(n1.transport.isConnected).toBe(false);
  orders.unsubscribe();
  await stage.untilDelivered(await stage.start("n2"), n1);
});

test("the node stays connected when only the application's subscription is refused", async () => {
  await using stage = await Stage.open("max_subscriptions: 1");
  const connection = await stage.connect();
  const n1 = await stage.start("n1", { connection });
  await untilConnectedTo(n1, stage.broker);
  connection.subscribe("orders");
  await connection.flush();
  await stage.untilDelivered(await stage.start("n2"), n1);
  expect(n1.events).toMatchObject([{ type: "brokerConnected" }]);
});

test("delays that are too long for a timer become the longest that it supports", async () => {
  await using stage = await Stage.open();
  const delays = (ms: number) => ({
    timeouts: { connectMs: ms, startMs: ms, pingMs: ms, closeMs: ms },
    reconnect: { minMs: ms, maxMs: ms },
  });
  const options = { servers: stage.broker.url, ...delays(Number.MAX_SAFE_INTEGER) };
  const n1 = await stage.start("n1", options);
  expect(n1.transport.isConnected).toBe(true);
  expect(readOptions(options)).toMatchObject(delays(2 ** 31 - 1));
});
