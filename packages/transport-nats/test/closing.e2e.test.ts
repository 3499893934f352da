// `close` leaves no socket or timer open, in any state of the broker, so that the process can exit.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect } from "@nats-io/transport-node";
import { plainCodec } from "@quorate/conformance";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { nats } from "../src/index.ts";
import { beat, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

/** Starts a process with one transport. */
function startProcess(url: string) {
  const script = new URL("./fixtures/start-and-close.ts", import.meta.url).pathname;
  const child = spawn(process.execPath, [script, url], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const output: string[] = [];
  child.stdout.on("data", (chunk: Buffer) => output.push(chunk.toString()));
  return {
    ended: once(child, "close"),
    output: () => output.join(""),
    close: () => child.stdin.write("close\n"),
  };
}

test("a process that is connected ends by itself", async () => {
  await using stage = await Stage.open();
  const running = startProcess(stage.broker.url);
  await eventually(() => expect(running.output()).toContain("started"));
  running.close();
  expect(await running.ended).toEqual([0, null]);
  expect(running.output()).toBe("brokerConnected\nstarted\nclosed\n");
});

test("a process that never found a broker ends by itself", async () => {
  await using stage = await Stage.open();
  await stage.broker.kill();
  const running = startProcess(stage.broker.url);
  await eventually(() => expect(running.output()).toContain("started"));
  running.close();
  expect(await running.ended).toEqual([0, null]);
});

test("a process whose broker is paused from the beginning ends by itself", async () => {
  await using stage = await Stage.open();
  await stage.broker.pause();
  const running = startProcess(stage.broker.url);
  await eventually(() => expect(running.output()).toContain("started"));
  running.close();
  expect(await running.ended).toEqual([0, null]);
});

test("a process that is reconnecting to a paused broker ends by itself", async () => {
  await using stage = await Stage.open();
  const running = startProcess(stage.broker.url);
  await eventually(() => expect(running.output()).toContain("started"));
  await stage.broker.pause();
  await eventually(() => expect(running.output()).toContain("brokerDisconnected"));
  running.close();
  expect(await running.ended).toEqual([0, null]);
});

test("a process whose broker has died ends by itself", async () => {
  await using stage = await Stage.open();
  const running = startProcess(stage.broker.url);
  await eventually(() => expect(running.output()).toContain("started"));
  await stage.broker.kill();
  await eventually(() => expect(running.output()).toContain("brokerDisconnected"));
  running.close();
  expect(await running.ended).toEqual([0, null]);
});

test("close waits until the broker has received earlier messages", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  n1.transport.send(beat("n1", "n2", 1));
  n1.transport.send(beat("n1", "n2", 2));
  await n1.transport.close();
  await eventually(() => expect(n2.messages).toEqual([beat("n1", "n2", 1), beat("n1", "n2", 2)]));
});

test("a shared connection stays open after close, without the transport's subscription", async () => {
  await using stage = await Stage.open();
  const connection = await connect({ servers: stage.broker.url });
  onTestFinished(() => connection.close());
  const transport = nats({ connection, codec: plainCodec() });
  const received: unknown[] = [];
  await transport.start({
    identity: { clusterName: "c-1", nodeId: "n1", incarnation: "i" },
    onMessage: (message) => received.push(message),
    onEvent: () => {},
  });
  const n2 = await stage.start("n2");
  n2.transport.send(beat("n2", "n1", 1));
  await eventually(() => expect(received).toEqual([beat("n2", "n1", 1)]));
  expect(transport.maxMessageBytes).toBe(1_048_576);
  await transport.close();
  n2.transport.send(beat("n2", "n1", 2));
  await stage.untilDelivered(n2, await stage.start("n3"));
  expect(connection.isClosed()).toBe(false);
  await connection.flush();
  expect(received).toHaveLength(1);
});

test("start rejects if the max_payload of a shared connection is below a control message, and the connection stays open", async () => {
  await using stage = await Stage.open("max_payload: 8192");
  const connection = await connect({ servers: stage.broker.url });
  onTestFinished(() => connection.close());
  const identity = { clusterName: "c-1", nodeId: "n1", incarnation: "i" };
  const transport = nats({ connection, codec: plainCodec() });
  await expect(
    transport.start({ identity, onMessage: () => {}, onEvent: () => {} }),
  ).rejects.toMatchObject({
    code: "QUORATE_BROKER_FAILED",
    details: { reason: "payloadLimit" },
    message: expect.stringMatching(/ 8192 bytes.*max_payload.* 16384\b/),
  });
  expect(connection.isClosed()).toBe(false);
});

test("send does not throw while the owner of a shared connection drains it", async () => {
  await using stage = await Stage.open();
  const connection = await connect({ servers: stage.broker.url });
  onTestFinished(() => connection.close());
  const transport = nats({ connection, codec: plainCodec() });
  await transport.start({
    identity: { clusterName: "c-1", nodeId: "n1", incarnation: "i" },
    onMessage: () => {},
    onEvent: () => {},
  });
  const attempts = { count: 0 };
  connection.publish = () => {
    attempts.count += 1;
    throw new Error("connection draining");
  };
  expect(() => transport.send(beat("n1", "n2", 1))).not.toThrow();
  expect(attempts.count).toBe(1);
  await transport.close();
});

test("the transport reports that the owner has closed a shared connection, and does not throw", async () => {
  await using stage = await Stage.open();
  const connection = await connect({ servers: stage.broker.url });
  const transport = nats({ connection, codec: plainCodec() });
  const events: string[] = [];
  await transport.start({
    identity: { clusterName: "c-1", nodeId: "n1", incarnation: "i" },
    onMessage: () => {},
    onEvent: ({ type }) => events.push(type),
  });
  await connection.close();
  const expected = ["brokerConnected", "brokerDisconnected", "transportFailed"];
  await eventually(() => expect(events).toEqual(expected));
  transport.send(beat("n1", "n2", 1));
  await transport.close();
});

test("a transport cannot be started twice, nor after close", async () => {
  await using stage = await Stage.open();
  const n1 = stage.prepare("n1");
  await n1.start();
  await expect(n1.start()).rejects.toMatchObject({ code: "QUORATE_CLOSED" });
  await n1.transport.close();
  await expect(n1.start()).rejects.toMatchObject({ code: "QUORATE_CLOSED" });
});

test("start ends with an error if close comes before it", async () => {
  await using stage = await Stage.open();
  await stage.broker.pause();
  const n1 = stage.prepare("n1", { timeouts: { startMs: 60_000, closeMs: 100 } });
  const outcome = n1.start().catch((error: unknown) => error);
  await n1.transport.close();
  expect(await outcome).toMatchObject({ code: "QUORATE_CLOSED" });
});
