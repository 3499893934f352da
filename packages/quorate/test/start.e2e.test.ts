// `start` composes a node: alone or in a cluster, with the default adapters or with others.

import { randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { jsonCodec } from "@quorate/codec-json";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { fileLogStorage } from "@quorate/storage-file";
import { sqlite } from "@quorate/storage-sqlite";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { tcp } from "@quorate/transport-tcp";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  defineState,
  healthOf,
  type NodeEvent,
  start,
  type StartOptions,
  table,
} from "../src/index.ts";

const hits = defineState({
  tables: { counts: table<number>("counts") },
  commands: {
    add({ counts }, by: number) {
      counts.set("hits", (counts.get("hits") ?? 0) + by);
      return counts.get("hits");
    },
  },
  queries: {},
});
const state = { hits };
const secret = randomBytes(32).toString("base64");
type Options = Omit<StartOptions<typeof state>, "state">;

async function member(options: Options) {
  const node = await start({ state, closeTimeoutMs: 0, ...options });
  onTestFinished(() => node.close());
  return node;
}

/** Starts a node, counts one hit, takes a snapshot and stops. */
async function countOnce(options: Options) {
  await using node = await member(options);
  await node.ready();
  const count = await node.call.hits.add(1);
  return { count, hasSnapshot: (await node.takeSnapshot()) !== undefined };
}

async function threeAddresses() {
  return (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
}

/** Starts members together, and returns the counts of one call at each. */
async function countAtEach(members: readonly Options[]) {
  const nodes = await Promise.all(members.map(member));
  await Promise.all(nodes.map((node) => node.ready()));
  const counts = [];
  for (const node of nodes) counts.push(await node.call.hits.add(1));
  return counts;
}

test.each<[string, (directory: string) => Options]>([
  ["files", (data) => ({ data })],
  ["files in a worker thread", (data) => ({ data, worker: true })],
  ["SQLite", (directory) => ({ storage: sqlite(directory) })],
])("a node alone keeps its data and its snapshots in %s", async (_name, optionsIn) => {
  const directory = temporaryDirectory();
  await countOnce(optionsIn(directory));
  expect(await countOnce(optionsIn(directory))).toEqual({ count: 2, hasSnapshot: true });
});

test("a node alone accepts a log storage without a snapshot store", async () => {
  const node = await member({ storage: memoryLogStorage(), onEvent: () => {} });
  expect(await node.call.hits.add(1)).toBe(1);
});

test.each<[string, Options]>([
  [
    "a broker inside a function",
    { transport: (_address) => nats({ servers: "127.0.0.1:1", codec: jsonCodec() }) },
  ],
  ["TCP", { transport: tcp({ codec: jsonCodec() }) }],
  ["TCP in a worker", { transport: tcp({ codec: jsonCodec() }), worker: true }],
  ["a network in memory", { transport: memoryNetwork().transport("a") }],
])("a node with %s and without peers does not run alone", async (_name, options) => {
  const data = temporaryDirectory();
  await expect(member({ ...options, data })).rejects.toThrow("no way to find the other nodes");
  expect(readdirSync(data)).toEqual([]);
});

test("without peers, the options of a cluster are ignored", async () => {
  const events: NodeEvent[] = [];
  const place = {
    peers: undefined,
    voters: 3,
    listen: "0.0.0.0:1",
    bootstrapUntil: "2000-01-01T00:00Z",
  };
  const onEvent = (event: NodeEvent) => void events.push(event);
  const warnings = () => events.filter(({ type }) => type === "condition");

  await countOnce({ ...place, data: temporaryDirectory(), secret: undefined, onEvent });
  expect(warnings()).toEqual([]);
});

test.each<[string, () => Promise<Options>]>([
  [
    "QUORATE_NO_SNAPSHOTS",
    async () => ({ storage: fileLogStorage({ directory: temporaryDirectory() }) }),
  ],
  [
    "QUORATE_PLAIN_TEXT",
    async () => {
      const [address = ""] = await threeAddresses();
      const transport = tcp({ codec: jsonCodec(), insecure: true });
      return { data: temporaryDirectory(), id: "a", members: { a: address }, transport };
    },
  ],
])("the health lists %s for as long as the node runs", async (code, optionsOf) => {
  const node = await member({ ...(await optionsOf()), onEvent: () => {} });
  await node.ready();
  expect(healthOf(node).conditions).toMatchObject([{ code }]);
});

test("the data of a node alone grows into a cluster of three voters", async () => {
  const folders = [temporaryDirectory(), temporaryDirectory(), temporaryDirectory()];
  await countOnce({ data: folders[0] });
  const peers = await threeAddresses();

  const places = peers.map((listen, at) => ({ peers, listen, secret, data: folders[at] }));
  const nodes = await Promise.all(places.map(member));

  for (const node of nodes) {
    await expect.poll(() => node.raft.currentStatus().configuration.voters).toHaveLength(3);
  }
  expect(await nodes[2]?.call.hits.add(1)).toBe(2);
});

test.each<[string, () => Options]>([
  ["without a secret on loopback", () => ({ data: temporaryDirectory() })],
  ["in worker threads", () => ({ data: temporaryDirectory(), secret, worker: true })],
  [
    "with two secrets",
    () => ({ data: temporaryDirectory(), secret: `${secret},${randomBytes(32).toString("hex")}` }),
  ],
])("three nodes find each other %s", async (_name, more) => {
  const peers = await threeAddresses();
  const members = peers.map((listen) => ({ peers: peers.join(), listen, ...more() }));
  expect(await countAtEach(members)).toEqual([1, 2, 3]);
});

test("a port from the environment is sufficient as the address to listen at", async () => {
  const peers = await threeAddresses();
  const members = peers.map((peer) => ({
    peers,
    listen: peer.split(":")[1],
    data: temporaryDirectory(),
  }));
  expect(await countAtEach(members)).toEqual([1, 2, 3]);
});

test("named members use the codec of the options", async () => {
  const [a = "", b = "", c = ""] = await threeAddresses();
  const json = jsonCodec();
  const encode = vi.fn<typeof json.encode>((envelope) => json.encode(envelope));
  const shared = { members: { a, b, c }, secret, codec: { ...json, encode } };
  const members = ["a", "b", "c"].map((id) => ({ ...shared, id, data: temporaryDirectory() }));
  expect(await countAtEach(members)).toEqual([1, 2, 3]);
  expect(encode).toHaveBeenCalled();
});

test("named members use the transport of the options", async () => {
  const network = memoryNetwork();
  const members = { a: "a", b: "b", c: "c" };
  const placeOf = (id: string) => ({ id, members, transport: network.transport(id) });
  const all = Object.keys(members).map((id) => ({ ...placeOf(id), data: temporaryDirectory() }));
  expect(await countAtEach(all)).toEqual([1, 2, 3]);
});

test.each<[string, () => Options]>([
  ["on files", () => ({ data: temporaryDirectory() })],
  ["in a worker thread", () => ({ data: temporaryDirectory(), worker: true })],
])("the waits of a node %s reject only when close() has ended", async (_name, more) => {
  const peers = await threeAddresses();
  const node = await member({ peers, listen: peers[0], onEvent: () => {}, ...more() });
  const events: string[] = [];
  const waits = [node.ready(), node.migrate()].map((wait) =>
    wait.catch(() => events.push("rejected")),
  );
  await node.close().finally(() => events.push("closed"));
  await Promise.all(waits);
  expect(events).toEqual(["closed", "rejected", "rejected"]);
});

test("a node refuses to serve if the stored name of a table seems to have changed", async () => {
  const data = temporaryDirectory();
  await countOnce({ data });
  const renamed = { hits: defineState({ tables: { totals: table<number>("totals") } }) };
  await using node = await start({ state: renamed, data, onEvent: () => {}, closeTimeoutMs: 0 });
  const hint = expect.stringContaining('table("counts")');
  await expect(node.ready()).rejects.toMatchObject({ hint });
});

test.each([false, true])(
  "a node with `listen: 0` joins a cluster and reports its port (worker: %s)",
  async (worker) => {
    const peers = (await threeAddresses()).slice(0, 1);
    const first = await member({ peers, voters: 1, data: temporaryDirectory() });
    await first.ready();

    const data = temporaryDirectory();
    const second = await member({ peers, voters: 1, listen: 0, worker, data });
    await second.ready();

    expect(await second.call.hits.add(1)).toBe(1);
    expect(second.raft.currentStatus().address).toMatch(/"127\.0\.0\.1:[1-9]\d+"/);
  },
);

test.each<Options>([{}, { id: "a", members: { a: "127.0.0.1:1" } }])(
  "a single node with %j accepts `listen: 0`",
  async (options) => {
    const data = temporaryDirectory();
    expect(await countOnce({ ...options, listen: 0, data })).toMatchObject({ count: 1 });
  },
);

test.each<Options>([
  { listen: 0, id: "a", members: { a: "127.0.0.1:1", b: "127.0.0.1:2" } },
  { id: "a", members: { a: "127.0.0.1:0", b: "127.0.0.1:2" } },
  { listen: "127.0.0.1:0", peers: "127.0.0.1:1", address: "127.0.0.1:2" },
])("port 0 is refused if the other nodes would dial a different one: %j", async (options) => {
  const data = temporaryDirectory();
  await expect(member({ ...options, data })).rejects.toThrow("can't listen on port 0");
  expect(readdirSync(data)).toEqual([]);
});
