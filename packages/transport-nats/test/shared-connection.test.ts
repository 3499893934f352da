// The transport can't reopen the application's connection, so it fails once that has ended.

import type { NatsConnection } from "@nats-io/transport-node";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, describe, expect, test } from "vitest";
import { type Actor, eventsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

const closed = { code: "QUORATE_BROKER_FAILED", details: { reason: "connectionClosed" } };
const patient = { maxReconnectAttempts: -1, reconnectTimeWait: 10, reconnectJitter: 0 };

const failuresOf = (actor: Actor) => eventsOf(actor, "transportFailed").map(({ error }) => error);

type End = (connection: NatsConnection, stage: Stage) => Promise<unknown>;

describe.each<[string, End, RegExp]>([
  ["is closed", (connection) => connection.close(), /`close\(\)` before/],
  ["is drained", (connection) => connection.drain(), /`close\(\)` before/],
  [
    "runs out of reconnect attempts",
    (connection, { broker }) => Promise.all([broker.kill(), connection.closed()]),
    /maxReconnectAttempts: -1/,
  ],
])("if the connection %s", (_name, end, hint) => {
  const options = { ...patient, maxReconnectAttempts: 1 };
  const error = { ...closed, hint: expect.stringMatching(hint) };

  test("start rejects", async () => {
    await using stage = await Stage.open();
    const connection = await stage.connect(options);
    await end(connection, stage);
    const n1 = stage.prepare("n1", { connection });
    await expect(n1.start()).rejects.toMatchObject(error);
    expect(n1.events).toEqual([]);
  });

  test("every running transport fails once, and a closed one stays quiet", async () => {
    await using stage = await Stage.open();
    const connection = await stage.connect(options);
    const start = (nodeId: string) => stage.start(nodeId, { connection });
    const [n1, n2, n3] = await Promise.all([start("n1"), start("n2"), start("n3")]);
    await n3.transport.close();
    await end(connection, stage);
    await eventually(() => expect([n1, n2].map(failuresOf)).toMatchObject([[error], [error]]));
    expect(n1.transport.isConnected).toBe(false);
    expect(n3.events).toMatchObject([{ type: "brokerConnected" }]);
  });
});

test("start rejects if the connection closes while it's waiting for the broker", async () => {
  await using stage = await Stage.open();
  const connection = await stage.connect();
  await stage.broker.pause();
  const starting = stage.start("n1", { connection });
  void connection.close();
  await expect(starting).rejects.toMatchObject(closed);
});

test("a drain that can't finish fails the transport", async () => {
  await using stage = await Stage.open();
  const connection = await stage.connect(patient);
  const n1 = await stage.start("n1", { connection });
  await stage.broker.kill();
  connection.drain().catch(() => {});
  await eventually(() => expect(failuresOf(n1)).toMatchObject([closed]));
});

test("a connection that keeps reconnecting survives a broker restart", async () => {
  await using stage = await Stage.open();
  const connection = await stage.connect(patient);
  const [n1, n2] = await Promise.all([stage.start("n1", { connection }), stage.start("n2")]);
  await stage.broker.kill();
  await stage.broker.restart();
  await stage.untilDelivered(n2, n1);
  expect(failuresOf(n1)).toEqual([]);
});
