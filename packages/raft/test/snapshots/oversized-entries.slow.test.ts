// Tests clusters whose logs contain entries from a time when the transport allowed larger messages.
import type { Codec, Message, Transport } from "@quorate/contracts";
import { memoryArchive, memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { afterEach, expect, test } from "vitest";
import { TestCluster, type TestNode, type TestOptions, word } from "../support/cluster.ts";

const LIMIT_BYTES = 20_000;
const large = "x".repeat(30_000);

/** Nodes only use the codec to measure messages, so it doesn't have to decode them. */
function codecOf(encoding: "latin1" | "hex"): Codec {
  const replace = (_key: string, value: unknown) =>
    value instanceof Uint8Array ? Buffer.from(value).toString(encoding) : value;
  return {
    name: encoding,
    version: 1,
    encode: (envelope) => Buffer.from(JSON.stringify(envelope, replace)),
    decode: () => expect.unreachable(),
  };
}

type Link = { readonly maxMessageBytes: number; readonly codec: Codec };
const wide: Link = { maxMessageBytes: 2 ** 23, codec: codecOf("latin1") };
const narrow: Link = { ...wide, maxMessageBytes: LIMIT_BYTES };

let cluster: TestCluster;
let sent: Message[];
afterEach(stopAll);

function transportOf(id: string, link: Link): Transport {
  const transport = cluster.network.transport(id);
  const send = (message: Message): void => {
    const bytes = link.codec.encode({ clusterName: "words", incarnation: "i", message });
    if (bytes.length > link.maxMessageBytes) return;
    sent.push(message);
    transport.send(message);
  };
  return { ...transport, ...link, send };
}

type Options = TestOptions & { readonly hasStore?: boolean };

function start(id: string, link: Link, { hasStore = true, ...options }: Options = {}) {
  const store = hasStore && { snapshots: { store: memorySnapshotStore(cluster.disks.get(id)) } };
  return cluster.start(id, { transport: transportOf(id, link), ...store, ...options });
}

async function startAll(size: number, options?: Options): ReturnType<TestCluster["roles"]> {
  cluster = new TestCluster(size);
  sent = [];
  for (const id of cluster.ids) await start(id, wide, options);
  await cluster.clock.run(2000);
  return cluster.roles();
}

async function stopAll(): Promise<void> {
  await Promise.all([...cluster.nodes.values()].map((node) => node.close({ timeoutMs: 0 })));
}

async function restartAll(link: Link, options?: Options): Promise<void> {
  await stopAll();
  sent = [];
  for (const id of cluster.ids) await start(id, link, options);
  await cluster.clock.run(4000);
}

async function write(node: TestNode, words: readonly string[]): Promise<void> {
  for (const letters of words) await cluster.clock.settle(node.propose(word(letters)));
}

async function expectEverywhere(words: readonly string[]): Promise<void> {
  for (const node of cluster.nodes.values()) {
    const { result } = await cluster.clock.settle(node.query("all", { forward: true }));
    expect(result).toEqual(words);
  }
}

function snapshotsSent(): number {
  const requests = sent.filter((message) => message.type === "snapshotRequest");
  return new Set(requests.map(({ lastIncludedIndex }) => lastIncludedIndex)).size;
}

test.each([
  { change: "a lower limit", link: narrow },
  { change: "a less compact codec", link: { maxMessageBytes: 50_000, codec: codecOf("hex") } },
])("after $change, one snapshot gets a follower past several large entries", async ({ link }) => {
  const { leader, follower } = await startAll(3);
  await follower.close({ timeoutMs: 0 });
  const words = ["a", large, "b", large, large, "c"];
  await write(leader, words);
  await restartAll(link);
  await expectEverywhere(words);
  expect(snapshotsSent()).toBe(1);
});

test("a node whose disk is replaced long after the change becomes a voter again", async () => {
  await write((await startAll(3)).leader, [large]);
  await restartAll(narrow);
  const { leader, follower, followerId } = await cluster.roles();
  await write(leader, ["later"]);
  await follower.close({ timeoutMs: 0 });
  cluster.disks.set(followerId, memoryDisk());
  await start(followerId, narrow);
  await cluster.clock.run(10_000);
  await expectEverywhere([large, "later"]);
  expect(leader.currentStatus().configuration.voters).toContain(followerId);
});

test.each([
  { link: narrow, letters: "x".repeat(LIMIT_BYTES - 1000) },
  { link: wide, letters: "x".repeat(1_300_000) },
])("an entry that exceeds the command limit but fits goes through the log", async (row) => {
  const limits = { maxCommandBytes: 2 ** 22 };
  const { leader, follower, followerId } = await startAll(3, { limits });
  await follower.close({ timeoutMs: 0 });
  await write(leader, [row.letters]);
  await stopAll();
  sent = [];
  // Let the others commit first, so that the leader would be able to send a snapshot.
  for (const id of cluster.ids.filter((other) => other !== followerId)) await start(id, row.link);
  await cluster.elect();
  await start(followerId, row.link);
  await cluster.clock.run(2000);
  expect(cluster.node("n1").limits.maxCommandBytes).toBeLessThan(row.letters.length);
  await expectEverywhere([row.letters]);
  expect(snapshotsSent()).toBe(0);
});

test.each([3, 5])("%i nodes discard a large entry that only a minority has", async (size) => {
  const { leader, leaderId } = await startAll(size);
  await write(leader, ["before"]);
  const majority = cluster.ids.filter((id) => id !== leaderId).slice(0, (size + 1) / 2);
  for (const id of majority) await cluster.node(id).close({ timeoutMs: 0 });
  const lost = leader.propose(word(large), { timeoutMs: 50 }).catch(() => "failed");
  expect(await cluster.clock.settle(lost)).toBe("failed");
  await stopAll();
  // The others are slow to campaign, so a node that has the entry is elected first.
  for (const id of cluster.ids) {
    const minMs = majority.includes(id) ? 1000 : 200;
    await start(id, narrow, { raft: { electionTimeoutMs: [minMs, 2 * minMs], heartbeatMs: 50 } });
  }
  await cluster.clock.run(4000);
  await write((await cluster.roles()).leader, ["after"]);
  await expectEverywhere(["before", "after"]);
});

test("a committed entry survives while the only other voter that has it is down", async () => {
  const { leader, leaderId, follower, followerId } = await startAll(3);
  await follower.close({ timeoutMs: 0 });
  await write(leader, [large]);
  await stopAll();
  for (const id of cluster.ids.filter((other) => other !== leaderId)) await start(id, narrow);
  await cluster.clock.run(10_000);
  expect(cluster.node(followerId).currentStatus().role).toBe("follower");
  await start(leaderId, narrow);
  await cluster.clock.run(4000);
  await expectEverywhere([large]);
});

test("a cluster without snapshots catches up once it's given a snapshot store", async () => {
  const { leader, follower } = await startAll(3, { hasStore: false });
  await follower.close({ timeoutMs: 0 });
  await write(leader, [large]);
  await restartAll(narrow, { hasStore: false });
  const { peers } = cluster.node(await cluster.elect()).currentStatus();
  expect(peers.map(({ mode }) => mode)).not.toContain("snapshot");
  await restartAll(narrow);
  await expectEverywhere([large]);
});

test("an archive that has never been reachable doesn't hold back the snapshot", async () => {
  const archive = { ...memoryArchive(), put: () => Promise.reject(new Error("unreachable")) };
  const options = { archive, archiveKey: "none" };
  const { leader, follower } = await startAll(3, options);
  await follower.close({ timeoutMs: 0 });
  await write(leader, [large]);
  await restartAll(narrow, options);
  await expectEverywhere([large]);
});
