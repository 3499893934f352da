// A call is refused because the state is full, and is sent again with the same key once there's
// room.

import { dispatchCall } from "@quorate/raft/internal";
import { type CallIdentity, encodeCall } from "@quorate/state/protocol";
import { defineState, table } from "@quorate/state";
import { Encoder } from "@quorate/state/internal";
import { expect, test } from "vitest";
import { callTypes } from "../../src/peer-calls.ts";
import { Cluster } from "../support/state-cluster.ts";

const files = defineState({
  tables: { files: table<string>("files") },
  commands: {
    store: ({ files }, id: string) => files.set(id, "x".repeat(60_000)),
    remove: ({ files }, id: string) => files.delete(id),
  },
  queries: { has: ({ files }, id: string) => files.has(id) },
});
const full = { code: "QUORATE_STATE_FULL" };

async function fullNode() {
  const cluster = new Cluster();
  const options = { members: { a: "a" }, stateLimits: { maxStateBytes: 100_000 } };
  const node = await cluster.startWith("a", { files }, options);
  await cluster.settle(node.call.files.store("old"));
  const makeRoom = () => cluster.settle(node.call.files.remove("old"));
  /** Sends the call like a client that has a key but no session. */
  const send = async (name: CallIdentity = {}) => {
    const request = encodeCall({ path: "files.store", input: "new" }, { key: "k", ...name });
    return (await cluster.settle(node.runRequest(request))).result;
  };
  return { cluster, node, makeRoom, send };
}

test("a node's call succeeds at once", async () => {
  const { cluster, node, makeRoom } = await fullNode();
  const store = () => cluster.settle(node.call.files.store("new", { idempotencyKey: "k" }));
  await expect(store()).rejects.toMatchObject(full);
  await makeRoom();

  await store();

  expect(await cluster.settle(node.read.files.has("new"))).toBe(true);
});

test("a client's new call succeeds once it has worked out when it began", async () => {
  const { cluster, node, makeRoom, send } = await fullNode();
  expect(await send()).toMatchObject(full);
  await makeRoom();
  await cluster.clock.run(1000);
  const start = node.machine.layer.noteStart();
  start.beganMs = 0;

  expect(start.correctBy(await send())).toBe(true);
  expect(await send({ beganMs: start.beganMs })).toMatchObject({ type: "ok" });
});

test("a delayed duplicate of the refused call never runs", async () => {
  const { cluster, node, makeRoom, send } = await fullNode();
  const start = node.machine.layer.noteStart();
  await send({ beganMs: start.beganMs });
  await makeRoom();
  expect(await send({ beganMs: start.beganMs })).toMatchObject(full);
  await cluster.clock.run(5000);

  expect(await send({ beganMs: start.beganMs, isRetry: true })).toMatchObject(full);
  expect(start.correctBy(await send({ beganMs: start.beganMs }))).toBe(false);
  expect(await cluster.settle(node.read.files.has("new"))).toBe(false);
});

test("a refusal sticks for an older follower, whose route may have undone its earlier calls", async () => {
  const { cluster, node, makeRoom, send } = await fullNode();
  const request = encodeCall({ path: "files.store", input: "new" }, { key: "k" });
  const writer = new Encoder();
  writer.values(callTypes.forwardedForClients, node.raft.currentStatus().term, "b");
  writer.block(request);
  await cluster.settle(dispatchCall(writer.take(), node.peerHandlers));
  await makeRoom();
  await cluster.clock.run(5000);

  const { beganMs } = node.machine.layer.noteStart();
  expect(await send({ beganMs })).toMatchObject({ ...full, replayed: true });
});
