// Typed clients of the service: their results, and that each call takes effect once even if the
// leader changes.

import { connect, type StateClient } from "@quorate/client";
import { rejectionOf } from "@quorate/state";
import { expect, onTestFinished, test } from "vitest";
import type { ServiceState } from "../src/index.ts";
import { MemoryCluster } from "./support/memory-cluster.ts";

async function start(): Promise<{
  readonly cluster: MemoryCluster;
  readonly client: StateClient<ServiceState>;
}> {
  const cluster = await MemoryCluster.start(3);
  const client = clientOf(cluster, cluster.ids);
  onTestFinished(async () => {
    await client.close();
    await cluster[Symbol.asyncDispose]();
  });
  await cluster.leader();
  return { cluster, client };
}

function clientOf(cluster: MemoryCluster, ids: readonly string[]): StateClient<ServiceState> {
  const endpoints = ids.map((id) => `http://${id}.test`);
  return connect({ endpoints, fetch: (url, init) => cluster.fetch(url, init), timeoutMs: 20_000 });
}

async function rejectedWith(call: Promise<unknown>): Promise<unknown> {
  return call.then(
    () => "accepted",
    (error: unknown) => rejectionOf<ServiceState>(error),
  );
}

test("registers are written on condition, and rejections carry the present state", async () => {
  const { call, read } = (await start()).client;
  const first = await call.registers.set({ key: "r", value: { b: [1, null], a: 1.5 } });
  expect(first.created).toBe(true);
  expect(await rejectedWith(call.registers.set({ key: "r", value: 1, expected: "none" }))).toEqual({
    code: "QUORATE_PRECONDITION",
    details: { exists: true, revision: first.revision },
  });
  const second = await call.registers.compareAndSet({
    key: "r",
    value: 2,
    expected: { a: 1.5, b: [1, null] },
  });
  expect(second.revision).toBeGreaterThan(first.revision);
  expect(await rejectedWith(call.registers.compareAndSet({ key: "r", value: 3 }))).toMatchObject({
    details: { revision: second.revision, value: 2 },
  });
  expect(await read.registers.get("r")).toEqual({ value: 2, revision: second.revision });
  expect(
    await rejectedWith(call.registers.delete({ key: "r", expected: first.revision })),
  ).toMatchObject({
    code: "QUORATE_PRECONDITION",
  });
  await call.registers.delete({ key: "r", expected: second.revision });
  expect(await rejectedWith(call.registers.delete({ key: "r" }))).toMatchObject({
    code: "QUORATE_NOT_FOUND",
  });
});

test("an atomic batch writes all its keys, or none if its check fails", async () => {
  const { client } = await start();
  const book = (name: string) =>
    client.batch(
      (call) => [
        call.counters.add({ name }),
        call.registers.check({ key: "seat", expected: "none" }),
        call.registers.set({ key: "seat", value: name }),
      ],
      { atomic: true },
    );
  await book("alice");
  const late = book("bob");
  await expect(late).rejects.toMatchObject({ outcome: "none", details: { step: 1 } });
  expect(await rejectedWith(late)).toMatchObject({ code: "QUORATE_PRECONDITION" });
  expect(await client.read.counters.list()).toEqual({ entries: [["alice", 1]] });
});

test("a batch that isn't atomic is refused if it checks a register or a lock", async () => {
  const { client } = await start();
  const refusal = { code: "QUORATE_INPUT_INVALID", outcome: "none", details: { step: 1 } };
  const withRegister = client.batch((call) => [
    call.counters.add({ name: "sold" }),
    call.registers.check({ key: "sale" }),
  ]);
  await expect(withRegister).rejects.toMatchObject(refusal);
  const withLock = client.batch((call) => [
    call.counters.add({ name: "sold" }),
    call.locks.check({ name: "sale", token: 1 }),
  ]);
  await expect(withLock).rejects.toMatchObject(refusal);
  expect(await client.read.counters.list()).toEqual({ entries: [] });
});

test("a follower alone serves forwarded reads, and they see every earlier write", async () => {
  const { cluster, client } = await start();
  const leader = await cluster.leader();
  for (const follower of cluster.ids.filter((id) => id !== leader)) {
    const value = await client.call.counters.add({ name: "hits", by: 1 });
    await using one = clientOf(cluster, [follower]);
    expect(await one.read.counters.get("hits", { forward: true })).toBe(value);
  }
});

test("a watch continues when its node is lost", async () => {
  const { cluster, client } = await start();
  await client.call.counters.add({ name: "hits", by: 3 });
  const watch = client.watch.counters.get("hits");
  expect((await watch.next()).value).toBe(3);
  await cluster.stopNode("n1");
  await client.call.counters.add({ name: "hits", by: 1 });
  expect((await watch.next()).value).toBe(4);
  await watch.return?.();
});

test("writes that are in flight while leadership moves take effect once each", async () => {
  const { cluster, client } = await start();
  const writes = Promise.all(
    Array.from({ length: 40 }, () => client.call.counters.add({ name: "hits", by: 1 })),
  );
  await cluster.drainNode(await cluster.leader());
  const values = (await writes).toSorted((a, b) => a - b);
  expect(values).toEqual(Array.from({ length: 40 }, (_, each) => each + 1));
  expect(cluster.defects).toEqual([]);
});
