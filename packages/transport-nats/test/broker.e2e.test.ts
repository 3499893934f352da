// The broker is killed, paused or started late. Each of these failures affects all servers at once.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, test } from "vitest";
import { SlowLink } from "./slow-link.ts";
import { append, beat, eventsOf, plainRoundsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

test("a server starts while the broker is down, reports that once, and connects when the broker starts", async () => {
  await using stage = await Stage.open();
  await stage.broker.kill();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  await eventually(() => expect(n1.events.length).toBeGreaterThan(0));
  expect(n1.transport.isConnected).toBe(false);
  await stage.broker.restart();
  await stage.untilDelivered(n1, n2);
  expect(n1.events).toEqual([
    {
      type: "brokerUnreachable",
      broker: stage.broker.url,
      code: "QUORATE_BROKER_FAILED",
      reason: "unavailable",
      detail: expect.stringMatching(
        `${stage.broker.url} .*"raft\\.c-1\\.n1\\.\\*".* no broker is listening.*ECONNREFUSED`,
      ),
    },
    { type: "brokerConnected", broker: stage.broker.url },
  ]);
});

test("a server that has waited long for the broker connects soon after it starts", async () => {
  await using stage = await Stage.open();
  await stage.broker.pause();
  const n1 = await stage.start("n1", { timeouts: { startMs: 50, connectMs: 300 } });
  await eventually(() => expect(eventsOf(n1, "brokerUnreachable")).toHaveLength(1));
  stage.broker.resume();
  await eventually(() => expect(n1.transport.isConnected).toBe(true));
});

test("traffic goes on after the broker was killed and restarted, five times over", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  for (let kill = 1; kill <= 5; kill += 1) {
    await stage.untilDelivered(n1, n2);
    for (let count = 0; count < 50; count += 1) n1.transport.send(append("n1", "n2", 20_000));
    await stage.broker.kill();
    await eventually(() => expect(eventsOf(n1, "brokerDisconnected")).toHaveLength(kill));
    await stage.broker.restart();
    await stage.untilDelivered(n2, n1);
  }
  expect(eventsOf(n1, "brokerConnected").length).toBe(6);
  expect(eventsOf(n1, "brokerDisconnected")[0]).toMatchObject({
    broker: stage.broker.url,
    code: "QUORATE_BROKER_FAILED",
    reason: "unavailable",
  });
});

test("messages sent while the broker was down are not delivered after its restart", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  await stage.untilDelivered(n1, n2);
  await stage.broker.kill();
  await eventually(() => {
    n1.transport.send(beat("n1", "n2", 1));
    expect(eventsOf(n1, "brokerDisconnected")).toHaveLength(1);
  });
  for (let round = 2; round <= 100; round += 1) n1.transport.send(beat("n1", "n2", round));
  expect(n1.transport.queuedBytes("n2")).toBe(0);
  await stage.broker.restart();
  await eventually(() => expect(n1.transport.isConnected && n2.transport.isConnected).toBe(true));
  await stage.untilDelivered(n1, n2);
  expect(plainRoundsOf(n2)).toEqual([]);
});

test("messages sent during an attempt to connect are not delivered after it succeeds", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [
    await stage.start("n1"),
    await stage.start("n2", { timeouts: { pingMs: 600_000 } }),
  ];
  await stage.untilDelivered(n1, n2);
  await stage.broker.pause();
  await eventually(() => expect(eventsOf(n1, "brokerDisconnected")).toHaveLength(1));
  expect(eventsOf(n1, "brokerDisconnected")[0]?.detail).toContain("stopped responding");
  // The broker is paused. The operating system accepts the new connection, but nothing responds.
  for (let round = 1; round <= 100; round += 1) n1.transport.send(beat("n1", "n2", round));
  stage.broker.resume();
  await stage.untilDelivered(n1, n2);
  expect(plainRoundsOf(n2)).toEqual([]);
});

test("while the broker is paused, queues stay bounded and drops are reported, and traffic resumes afterwards", async () => {
  await using stage = await Stage.open();
  const limits = {
    maxMessageBytes: 262_144,
    appendQueueBytes: 1_048_576,
    controlInFlightBytes: 65_536,
  };
  const settings = { limits, timeouts: { pingMs: 600_000 } };
  const [n1, n2] = [await stage.start("n1", settings), await stage.start("n2", settings)];
  await stage.untilDelivered(n1, n2);
  await stage.broker.pause();
  for (let count = 0; count < 1000; count += 1) {
    n1.transport.send(append("n1", "n2", 100_000));
    n1.transport.send(beat("n1", "n2", count));
  }
  expect(n1.transport.queuedBytes("n2")).toBeLessThanOrEqual(1_048_576 + 65_536);
  await eventually(() => {
    expect(eventsOf(n1, "messagesDropped").map(({ lane, reason }) => `${lane} ${reason}`)).toEqual(
      expect.arrayContaining(["append queueFull", "control queueFull"]),
    );
  });
  expect(eventsOf(n1, "messagesDropped").length).toBeLessThanOrEqual(4);
  stage.broker.resume();
  await stage.untilDelivered(n1, n2);
  await eventually(() => expect(n1.transport.queuedBytes("n2")).toBe(0));
  n1.transport.send(append("n1", "n2", 100_000));
  expect(eventsOf(n1, "brokerDisconnected")).toEqual([]);
});

test("a message above the limit is dropped and reported, and the connection stays open", async () => {
  await using stage = await Stage.open("max_payload: 65536");
  const settings = { limits: { maxMessageBytes: 65_536 } };
  const [n1, n2] = [await stage.start("n1", settings), await stage.start("n2", settings)];
  n1.transport.send(append("n1", "n2", 65_536));
  n1.transport.send(append("n1", "n2", 10));
  n1.transport.send(append("n1", "n2", 65_000));
  await eventually(() =>
    expect(n2.messages).toEqual([append("n1", "n2", 10), append("n1", "n2", 65_000)]),
  );
  await eventually(() =>
    expect(eventsOf(n1, "messagesDropped")).toEqual([
      { type: "messagesDropped", peer: "n2", lane: "append", count: 1, reason: "tooLarge" },
    ]),
  );
  expect(eventsOf(n1, "brokerDisconnected")).toEqual([]);
});

test("start rejects with both sizes and the remedy if the broker's max_payload is too small", async () => {
  await using stage = await Stage.open("max_payload: 65536");
  const n1 = stage.prepare("n1");
  await expect(n1.start()).rejects.toMatchObject({
    code: "QUORATE_BROKER_FAILED",
    details: { reason: "payloadLimit" },
    message: expect.stringMatching(`${stage.broker.url} .* 65536 bytes.*max_payload.* 1048576`),
    hint: expect.stringContaining("`max_payload` to at least 1048576"),
  });
  expect(n1.transport.isConnected).toBe(false);
});

test("a broker that comes back with too small a limit is not used until it is corrected", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  await stage.broker.configure("max_payload: 65536");
  await stage.broker.restart();
  await eventually(() =>
    expect(eventsOf(n1, "brokerUnreachable").at(-1)).toMatchObject({
      code: "QUORATE_BROKER_FAILED",
      reason: "payloadLimit",
    }),
  );
  n1.transport.send(beat("n1", "n2", 1));
  await stage.broker.configure("");
  await stage.broker.restart();
  await stage.untilDelivered(n1, n2);
  expect(plainRoundsOf(n2)).toEqual([]);
});

test("a limit that's raised by a reload takes effect, and the low limit is only reported once", async () => {
  const pidFile = join(temporaryDirectory(), "pid");
  const config = `pid_file: ${JSON.stringify(pidFile)}\n`;
  await using stage = await Stage.open(config);
  await using link = await SlowLink.open(stage.broker.port);
  await using otherLink = await SlowLink.open(stage.broker.port);
  const n1 = await stage.start("n1", { servers: [link.url, otherLink.url] });
  const n2 = await stage.start("n2");
  const reports = () =>
    eventsOf(n1, "brokerUnreachable").filter(({ reason }) => reason === "payloadLimit");
  await stage.broker.configure(`${config}max_payload: 65536`);
  await stage.broker.restart();
  await eventually(() => expect(reports()).not.toEqual([]));
  const { connections } = link;
  await eventually(() => expect(link.connections).toBeGreaterThan(connections + 2));
  await stage.broker.configure(`${config}max_payload: 1048576`);
  process.kill(Number(readFileSync(pidFile, "utf8")), "SIGHUP");
  await stage.untilDelivered(n1, n2);
  n1.transport.send(append("n1", "n2", 100_000));
  await eventually(() => expect(n2.messages.at(-1)?.type).toBe("appendRequest"));
  expect(reports()).toHaveLength(1);
});

test("messages to absent peers do not stay in the queues", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  for (let count = 0; count < 100; count += 1) n1.transport.send(append("n1", "n9", 100_000));
  await eventually(() => expect(n1.transport.queuedBytes("n9")).toBe(0));
  await stage.untilDelivered(n1, n2);
  expect(eventsOf(n1, "messagesDropped")).toEqual([]);
});
