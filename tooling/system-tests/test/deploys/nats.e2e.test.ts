// Nodes with random ids on a real NATS server. Only the option `transport` differs from TCP.

import { randomBytes } from "node:crypto";
import { openDatabase } from "@quorate/sqlite";
import { findFreePorts } from "@quorate/testkit/ports";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { defineState, start, type StartOptions, table } from "quorate";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";

beforeEach(skipWithoutNatsServer);

const hits = defineState({
  tables: { counts: table<number>("counts") },
  commands: {
    add({ counts }, by: number) {
      counts.set("all", (counts.get("all") ?? 0) + by);
      return counts.get("all");
    },
  },
});
const state = { hits };
const patient = { timeout: 30_000 };

type Options = Omit<StartOptions<typeof state>, "state">;

/** Starts a node, and collects its conditions with their hints. */
async function startOne(options: Options) {
  const conditions: string[] = [];
  const onEvent: Options["onEvent"] = (event) => {
    if (event.type === "condition") conditions.push(`${event.detail}. ${event.hint}`);
  };
  const node = await start({
    state,
    data: temporaryDirectory(),
    closeTimeoutMs: 0,
    onEvent,
    ...options,
  });
  onTestFinished(() => node.close());
  return { node, conditions: () => conditions.join("\n") };
}

/** Starts the nodes, adds 1 at each, and stops them. */
async function countAtEach(all: readonly Options[]) {
  const started = await Promise.all(all.map(startOne));
  const counts: unknown[] = [];
  for (const { node } of started) {
    await node.ready();
    counts.push(await node.call.hits.add(1, { timeoutMs: 30_000 }));
  }
  await Promise.all(started.map(({ node }) => node.close()));
  return { counts, conditions: started[0]?.conditions() };
}

test("a cluster moves from TCP to NATS and back, with its data and its variables", async () => {
  await using broker = await NatsServer.start();
  const peers = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  vi.stubEnv("QUORATE_PEERS", peers.join());
  const secret = randomBytes(32).toString("hex");
  vi.stubEnv("QUORATE_SECRET", secret);
  onTestFinished(() => void vi.unstubAllEnvs());
  const overTcp = peers.map((listen) => ({ listen, data: temporaryDirectory() }));
  const overNats = overTcp.map((each) => ({ ...each, transport: nats({ servers: broker.url }) }));

  expect(await countAtEach(overTcp)).toMatchObject({ counts: [1, 2, 3] });
  await expect(countAtEach(overNats)).rejects.toThrow("QUORATE_SECRET");
  vi.stubEnv("QUORATE_SECRET", undefined);
  expect(await countAtEach(overNats)).toMatchObject({ counts: [4, 5, 6] });
  vi.stubEnv("QUORATE_SECRET", secret);
  expect(await countAtEach(overTcp)).toMatchObject({ counts: [7, 8, 9] });
});

test("a node that has run alone takes in the nodes that it finds", async () => {
  await using broker = await NatsServer.start();
  const transport = nats({ servers: broker.url });
  const data = temporaryDirectory();
  await countAtEach([{ data }]);
  const { counts } = await countAtEach([{ transport, data }, { transport }, { transport }]);
  expect(counts).toEqual([2, 3, 4]);
});

test("an empty node says why it bootstraps no cluster", async () => {
  await using broker = await NatsServer.start();
  const single = await startOne({ transport: nats({ servers: broker.url }) });
  // This address leads to the same broker, but is not a loopback address.
  const transport = nats({
    servers: `0.0.0.0:${broker.port}`,
    subjectPrefix: "remote",
    insecure: true,
  });
  const remote = await startOne({ transport, voters: 1 });
  await expect.poll(single.conditions, patient).toMatch(/through the broker.*set `voters` to 1/);
  await expect.poll(remote.conditions, patient).toContain("`bootstrapUntil` is required");
});

test("an empty node does not join the cluster of another application on its broker", async () => {
  await using broker = await NatsServer.start();
  const shop = await startOne({ transport: nats({ servers: broker.url }), voters: 1 });
  await shop.node.call.hits.add(1, { timeoutMs: 30_000 });
  const elsewhere = vi.spyOn(process, "cwd").mockReturnValue("/srv/blog");
  onTestFinished(() => elsewhere.mockRestore());

  const blog = await startOne({ transport: nats({ servers: broker.url }), voters: 1 });

  await expect.poll(blog.conditions, patient).toContain("subjectPrefix");
  expect(blog.node.raft.currentStatus().lastIndex).toBe(0);
  expect(await shop.node.call.hits.add(1)).toBe(2);
});

test("empty databases bootstrap one cluster", async () => {
  await using broker = await NatsServer.start();
  const options = { transport: nats({ servers: broker.url }), voters: 2, closeTimeoutMs: 0 };
  await using one = await openDatabase({ ...options, data: temporaryDirectory() });
  await using two = await openDatabase({ ...options, data: temporaryDirectory() });
  await Promise.all([one.ready(), two.ready()]);
  await one.migrate(["create table orders (item text)"]);
  await one.sql`insert into orders values ('tea')`;
  expect(await two.sql`select item from orders`).toEqual([{ item: "tea" }]);
});

test("a worker does not run alone because a module hides its broker", async () => {
  const module = import.meta.resolve("@quorate/transport-nats");
  const transport = { module, export: "nats", options: { servers: "127.0.0.1:1" } };
  await expect(startOne({ transport, worker: true })).rejects.toMatchObject({
    hint: expect.stringContaining("usesBroker: true"),
  });
});
