// Commands that fail, use random numbers, or write a lot. No member stops, and all members have the
// same records.

import { defineState, table } from "@quorate/state";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { StateNode } from "../../src/index.ts";
import { Cluster, members } from "../support/state-cluster.ts";

const app = defineState({
  tables: { values: table<number | string>("values") },
  commands: {
    overflow({ values }) {
      values.set("before", 1);
      return Math.max(...new Uint8Array(1_000_000));
    },
    longString({ values }) {
      values.set("before", 1);
      return "x".repeat(2 ** 30);
    },
    draw({ values }) {
      const drawn = `${Math.random()} ${crypto.randomUUID()}`;
      values.set("drawn", drawn);
      return drawn;
    },
    writeMany({ values }, { count, length }: { count: number; length: number }) {
      for (let key = 0; key < count; key += 1) values.set(String(key), "x".repeat(length));
    },
  },
  queries: {
    get: ({ values }, key: string) => values.get(key),
    time: (_tables, _input: undefined, { now, elapsedMs }) => ({ now, elapsedMs }),
  },
});

type Node = StateNode<{ app: typeof app }>;

let cluster = new Cluster();
let nodes: Node[] = [];

async function startAll(): Promise<void> {
  const options = { onCommandFailed: () => {} };
  nodes = await Promise.all(members.map((id) => cluster.startWith(id, { app }, options)));
  await cluster.settle(Promise.all(nodes.map((node) => node.ready())));
}

async function closeAll(): Promise<void> {
  await Promise.all(nodes.map((node) => node.close()));
}

function follower(): Node {
  const node = nodes.find(({ raft }) => raft.currentStatus().role === "follower");
  if (node === undefined) throw new Error("no node follows");
  return node;
}

/** Expects the value on every member, before and after a restart that replays the log. */
async function expectToStay(key: string, value: string | undefined): Promise<void> {
  const readAll = () => cluster.settle(Promise.all(nodes.map((node) => node.read.app.get(key))));
  expect(await readAll()).toEqual([value, value, value]);
  const hashes = nodes.map(({ machine }) => machine.stateHash());
  await closeAll();
  await startAll();
  expect(await readAll()).toEqual([value, value, value]);
  hashes.push(...nodes.map(({ machine }) => machine.stateHash()));
  expect(new Set(hashes).size).toBe(1);
  expect(cluster.problems).toEqual([]);
}

beforeEach(() => {
  cluster = new Cluster();
  return startAll();
});
afterEach(closeAll);

test.each(["overflow", "longString"] as const)(
  "the command %s reaches a limit of the runtime, and fails without an effect",
  async (name) => {
    const error = await cluster.settle(rejectionOf(follower().call.app[name]()));
    expect(error).toMatchObject({ code: "QUORATE_COMMAND_FAILED", outcome: "none" });
    await expectToStay("before", undefined);
  },
);

test("every node stores the random value that the caller was given", async () => {
  await expectToStay("drawn", await cluster.settle(follower().call.app.draw()));
});

test("one command writes 100,000 keys", async () => {
  await cluster.settle(follower().call.app.writeMany({ count: 100_000, length: 128 }));
  await expectToStay("99999", "x".repeat(128));
});

test("a command whose effects exceed the default limit is rejected without an effect", async () => {
  const call = follower().call.app.writeMany({ count: 33, length: 2 ** 20 });
  const error = await cluster.settle(rejectionOf(call));
  expect(error).toMatchObject({ code: "QUORATE_TOO_LARGE", outcome: "none" });
  await expectToStay("0", undefined);
});

test.each(["linearizable", "stale"] as const)(
  "the time of a %s query advances on every node without any write",
  async (consistency) => {
    for (const node of nodes) {
      const read = () => cluster.settle(node.read.app.time(undefined, { consistency }));
      const before = await read();
      await cluster.clock.run(3000);
      const after = await read();
      expect((after.now - before.now) / 1000).toBeCloseTo(3, 1);
      expect((after.elapsedMs - before.elapsedMs) / 1000).toBeCloseTo(3, 1);
    }
  },
);
