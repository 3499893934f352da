// Other users of the same broker: another cluster, a forged sender, and a sender of garbage.

import { connect, type NatsConnection } from "@nats-io/transport-node";
import { plainCodec } from "@quorate/conformance";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, test } from "vitest";
import { beat, eventsOf, type Message, plainRoundsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

function bytesOf(message: Message, clusterName = "c-1"): Uint8Array {
  return plainCodec().encode({ clusterName, incarnation: "x", message });
}

async function strangerAt(stage: Stage): Promise<NatsConnection & AsyncDisposable> {
  const connection = await connect({ servers: stage.broker.url, reconnect: false });
  return Object.assign(connection, { [Symbol.asyncDispose]: () => connection.close() });
}

test("noise is reported with its subject and code, and nothing else happens", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  await using stranger = await strangerAt(stage);
  stranger.publish("raft.c-1.n2.n1", new Uint8Array(0));
  stranger.publish("raft.c-1.n2.n1", Uint8Array.of(0xff, 0x00));
  stranger.publish("raft.c-1.n2.n1", new TextEncoder().encode("{}\n"));
  await stranger.flush();
  await eventually(() =>
    expect(eventsOf(n2, "garbageReceived")[0]).toMatchObject({
      from: "raft.c-1.n2.n1",
      peer: "n1",
      code: "QUORATE_DECODE_FAILED",
    }),
  );
  await stage.untilDelivered(n1, n2);
  expect(plainRoundsOf(n2)).toEqual([]);
});

test.each([
  [
    "a forged sender",
    "raft.c-1.n2.n3",
    beat("n1", "n2", 1),
    "c-1",
    "QUORATE_DECODE_FAILED/senderForged",
  ],
  [
    "a message from the node itself",
    "raft.c-1.n2.n2",
    beat("n2", "n2", 1),
    "c-1",
    "QUORATE_DECODE_FAILED/senderForged",
  ],
  [
    "a message for somebody else",
    "raft.c-1.n2.n1",
    beat("n1", "n3", 1),
    "c-1",
    "QUORATE_DECODE_FAILED/senderForged",
  ],
  [
    "P56 a message of another cluster",
    "raft.c-1.n2.n1",
    beat("n1", "n2", 1),
    "c-2",
    "QUORATE_CLUSTER_MISMATCH",
  ],
])(
  "%s is not delivered, and is reported",
  async (_what, subject, message, clusterName, fullCode) => {
    const [code = "", reason] = fullCode.split("/");
    await using stage = await Stage.open();
    const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
    await using stranger = await strangerAt(stage);
    stranger.publish(subject, bytesOf(message, clusterName));
    await stranger.flush();
    await eventually(() =>
      expect(eventsOf(n2, "garbageReceived")).toMatchObject([{ from: subject, code, reason }]),
    );
    await stage.untilDelivered(n1, n2);
    expect(plainRoundsOf(n2)).toEqual([]);
  },
);

test("thousands of unknown senders do not keep a peer out", async () => {
  await using stage = await Stage.open();
  // On a busy machine, pings would time out behind the flood, and a reconnect loses messages.
  const n2 = await stage.start("n2", { timeouts: { pingMs: 60_000 } });
  await using stranger = await strangerAt(stage);
  for (let count = 0; count < 2000; count += 1) {
    stranger.publish(`raft.c-1.n2.s${count}`, bytesOf(beat(`s${count}`, "n2", 1)));
  }
  await eventually(() => expect(n2.messages).toHaveLength(2000));
  n2.transport.setPeers(new Map([["n1", undefined]]));
  await stage.untilDelivered(await stage.start("n1"), n2);
});

test("noise of many unknown senders does not suppress the reports about peers", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  await using stranger = await strangerAt(stage);
  // After the first report, the next ones are collected for a second.
  stranger.publish("raft.c-1.n2.first", Uint8Array.of(1));
  await eventually(() => expect(eventsOf(n2, "garbageReceived")).toHaveLength(1));
  for (let count = 0; count < 300; count += 1) {
    stranger.publish(`raft.c-1.n2.s${count}`, Uint8Array.of(1));
  }
  await stranger.flush();
  await stage.untilDelivered(n1, n2);
  n2.transport.send(beat("n2", "", 1));
  await eventually(() => expect(eventsOf(n2, "messagesDropped")).toHaveLength(1));
});

test("a flood of noise becomes few events", async () => {
  await using stage = await Stage.open();
  const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
  await using stranger = await strangerAt(stage);
  for (let count = 0; count < 5000; count += 1) {
    stranger.publish(`raft.c-1.n2.s${count}`, Uint8Array.of(1));
  }
  await stranger.flush();
  await stage.untilDelivered(n1, n2);
  await eventually(() => expect(eventsOf(n2, "garbageReceived").length).toBeGreaterThan(0));
  expect(eventsOf(n2, "garbageReceived").length).toBeLessThanOrEqual(1024);
});

test("two clusters and two prefixes on one broker are isolated, whatever their node ids", async () => {
  await using stage = await Stage.open();
  const names = ["n.1", "*", ">", "a b", "n1"];
  const home = await Promise.all(names.map((name) => stage.start(name)));
  const foreign = await Promise.all([
    ...names.map((name) => stage.start(name, { identity: { clusterName: "c-1.x" } })),
    ...names.map((name) => stage.start(name, { subjectPrefix: "other" })),
  ]);
  for (const from of home) {
    for (const to of home) if (from !== to) await stage.untilDelivered(from, to);
  }
  expect(foreign.flatMap(({ messages }) => messages)).toEqual([]);
  expect(foreign.flatMap((actor) => eventsOf(actor, "garbageReceived"))).toEqual([]);
  expect(home.flatMap((actor) => eventsOf(actor, "garbageReceived"))).toEqual([]);
  expect(
    home.every((actor) => actor.messages.every((message) => message.to === actor.nodeId)),
  ).toBe(true);
});
