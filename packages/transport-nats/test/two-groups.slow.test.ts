// Tests that two groups in one process can't share an inbox, and that any way of keeping them apart
// is accepted.

import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { beat, eventsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

const identity = { incarnation: "another-store" };
const refusal = { code: "QUORATE_OPTIONS_INVALID", details: { option: "cluster" } };

test("a second node with the same ID is refused, even if it spells the URL differently", async () => {
  await using stage = await Stage.open();
  const [first, peer] = await Promise.all([stage.start("n1"), stage.start("n2")]);
  const second = stage.prepare("n1", { identity, servers: `localhost:${stage.broker.port}` });
  const beating = setInterval(() => peer.transport.send(beat("n2", "n1")), 1);
  onTestFinished(() => clearInterval(beating));
  await expect(second.start()).rejects.toMatchObject(refusal);
  expect([...second.messages, ...second.events]).toEqual([]);
  await stage.untilDelivered(peer, first);
  expect(first.events).toMatchObject([{ type: "brokerConnected" }]);
});

test.each([false, true])("it's refused on the same connection (noEcho: %s)", async (noEcho) => {
  await using stage = await Stage.open();
  const connection = await stage.connect({ noEcho });
  const first = await stage.start("n1", { connection });
  await expect(stage.start("n1", { connection, identity })).rejects.toMatchObject(refusal);
  expect(first.events).toMatchObject([{ type: "brokerConnected" }]);
});

test("it's refused with the README's permissions for fixed IDs", async () => {
  const permissions = '{ publish: ["raft.c-1.*.n1"], subscribe: ["raft.c-1.n1.*"] }';
  const user = `{ user: n1, password: secret, permissions: ${permissions} }`;
  await using stage = await Stage.open(`authorization { users: [${user}] }`);
  const servers = `n1:secret@127.0.0.1:${stage.broker.port}`;
  await stage.start("n1", { servers });
  await expect(stage.start("n1", { servers, identity })).rejects.toMatchObject(refusal);
});

test("if three nodes start at once, only the first keeps running", async () => {
  await using stage = await Stage.open();
  const starts = ["x", "y", "z"].map((incarnation) =>
    stage.start("n1", { identity: { incarnation } }),
  );
  expect(await Promise.allSettled(starts)).toMatchObject([
    { status: "fulfilled" },
    { reason: refusal },
    { reason: refusal },
  ]);
});

test("if both start while the broker is down, the second fails once it's back", async () => {
  await using stage = await Stage.open();
  await stage.broker.kill();
  const first = await stage.start("n1");
  const second = await stage.start("n1", { identity });
  await stage.broker.restart();
  await eventually(() =>
    expect(eventsOf(second, "transportFailed")).toMatchObject([{ error: refusal }]),
  );
  await stage.untilDelivered(await stage.start("n2"), first);
  expect(eventsOf(first, "transportFailed")).toEqual([]);
});

test("the same ID is allowed with another name, prefix, account or broker", async () => {
  const account = (name: string) => `${name}: { users: [{ user: ${name}, password: secret }] }`;
  await using stage = await Stage.open(`accounts { ${account("one")}, ${account("two")} }`);
  await using elsewhere = await Stage.open();
  const urlOf = (user: string) => `${user}:secret@127.0.0.1:${stage.broker.port}`;
  const servers = urlOf("one");
  const nodes = await Promise.all([
    stage.start("n1", { servers }),
    stage.start("n1", { servers, identity: { incarnation: "w", clusterName: "c-2" } }),
    stage.start("n1", { servers, identity: { incarnation: "x" }, subjectPrefix: "other" }),
    stage.start("n1", { servers: urlOf("two"), identity: { incarnation: "y" } }),
    elsewhere.start("n1", { identity: { incarnation: "z" } }),
  ]);
  expect(nodes.filter(({ transport }) => transport.isConnected)).toHaveLength(5);
});

test("a closed node can be replaced on the same connection", async () => {
  await using stage = await Stage.open();
  const connection = await stage.connect();
  const first = await stage.start("n1", { connection });
  await first.transport.close();
  const second = await stage.start("n1", { connection, identity });
  await stage.untilDelivered(await stage.start("n2", { connection }), second);
  expect(second.events).toMatchObject([{ type: "brokerConnected" }]);
});

test("a node with the same ID in another process is left for Raft to deal with", async () => {
  await using stage = await Stage.open();
  const first = await stage.start("n1");
  const origin = vi.spyOn(performance, "timeOrigin", "get").mockReturnValue(1);
  onTestFinished(() => origin.mockRestore());
  const second = await stage.start("n1", { identity });
  await stage.untilDelivered(await stage.start("n2"), second);
  expect(first.events).toMatchObject([{ type: "brokerConnected" }]);
});

test.each([
  ["quorate", [{ code: "QUORATE_CLUSTER_UNNAMED" }]],
  ["orders", []],
])("nodes with random IDs only warn about the default name (%s)", async (clusterName, expected) => {
  await using stage = await Stage.open();
  const settings = { identity: { clusterName }, isDiscoverable: true };
  const n1 = await stage.start("n1", settings);
  await Promise.all([stage.start("n2", settings), stage.start("n3", settings)]);
  await eventually(async () => expect(await n1.transport.discovery?.resolve("")).toHaveLength(3));
  expect(eventsOf(n1, "incident")).toMatchObject(expected);
});

test("nodes with random IDs and the default name fail once they find another process", async () => {
  await using stage = await Stage.open();
  const unnamed = { clusterName: "quorate" };
  const settings = { identity: unnamed, subjectPrefix: "shop", isDiscoverable: true };
  const nodes = await Promise.all([stage.start("n1", settings), stage.start("n2", settings)]);
  for (const { transport } of nodes) await transport.discovery?.resolve("");
  const remote = { nodeId: "n3", incarnation: "i", address: "a@b", machine: "b", process: "b 1" };
  const connection = await stage.connect();
  connection.publish("shop.quorate.=nodes.all", JSON.stringify(remote));
  for (const node of nodes) {
    await eventually(() =>
      expect(eventsOf(node, "transportFailed")).toMatchObject([{ error: refusal }]),
    );
  }
});
