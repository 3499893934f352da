// Tests that a node sizes its messages so that they fit within the transport's limit after
// encoding, whichever codec is used.
import { deflateSync } from "node:zlib";
import type { Codec, Envelope, Message, Transport } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import { TestCluster, type TestNode, word, WordList } from "../support/cluster.ts";

const MAX_MESSAGE_BYTES = 20_000;

/**
 * Creates an encode-only codec. Nodes only use it to measure message sizes, and the in-memory
 * network passes objects directly, so `decode` is never called.
 */
function codecOf(name: string, write: (envelope: Envelope) => string | Uint8Array): Codec {
  const decode = () => expect.unreachable();
  return { name, version: 1, encode: (envelope) => Buffer.from(write(envelope)), decode };
}

function json(envelope: Envelope, writeBytes: (bytes: Buffer) => unknown): string {
  return JSON.stringify(envelope, (_key, value: unknown) =>
    value instanceof Uint8Array ? writeBytes(Buffer.from(value)) : value,
  );
}

const hex = codecOf("hex", (envelope) => json(envelope, (bytes) => bytes.toString("hex")));
const numbers = codecOf("numbers", (envelope) => json(envelope, (bytes) => bytes.join()));
const escapes = codecOf("escapes", (envelope) =>
  json(envelope, (bytes) => bytes.toString("latin1")),
);
const padded = codecOf("padded", (envelope) =>
  json(envelope, (bytes) => bytes.toString("base64") + " ".repeat(1000)),
);
const compressed = codecOf("compressed", (envelope) =>
  json(envelope, (bytes) => (bytes.length > 100 ? deflateSync(bytes) : bytes).toString("hex")),
);

let cluster: TestCluster;
let dropped: Message["type"][];
afterEach(() => cluster.close());

function transportOf(id: string, codec: Codec, maxMessageBytes = MAX_MESSAGE_BYTES): Transport {
  const transport = cluster.network.transport(id);
  const send = (message: Message): void => {
    const bytes = codec.encode({ clusterName: "words", incarnation: "i".repeat(36), message });
    if (bytes.length > maxMessageBytes) dropped.push(message.type);
    else transport.send(message);
  };
  return { ...transport, maxMessageBytes, codec, send };
}

function start(id: string, codec: Codec, everyEntries = 10_000): Promise<TestNode> {
  const store = memorySnapshotStore(cluster.disks.get(id));
  const snapshots = { store, everyEntries, retainEntries: 0 };
  const transport = transportOf(id, codec);
  return cluster.start(id, { transport, snapshots, stateMachine: new WordList() });
}

async function startAll(codec: Codec, everyEntries?: number): ReturnType<TestCluster["roles"]> {
  cluster = new TestCluster(3);
  dropped = [];
  for (const id of cluster.ids) await start(id, codec, everyEntries);
  return cluster.roles();
}

function randomBytes(length: number): Uint8Array {
  let state = 1;
  return Uint8Array.from({ length }, () => (state = (state * 48_271) % 2_147_483_647) >> 8);
}

describe.each([hex, numbers, escapes, padded, compressed])("with the $name codec", (codec) => {
  test("leaders and followers commit a maximum-size command and reject a larger one", async () => {
    const { leader, follower } = await startAll(codec);
    const limitBytes = leader.limits.maxCommandBytes;
    const filled = [1, 255].map((byte) => new Uint8Array(limitBytes).fill(byte));
    for (const node of [leader, follower]) {
      const propose = (data: Uint8Array) =>
        cluster.clock.settle(node.propose(data, { forward: true }));
      expect(await rejectionOf(propose(new Uint8Array(limitBytes + 1)))).toMatchObject({
        code: "QUORATE_TOO_LARGE",
        outcome: "none",
        message: expect.stringMatching(
          `command is ${limitBytes + 1} bytes.* ${limitBytes},.* 20000 bytes.*"${codec.name}"`,
        ),
        hint: expect.stringMatching(/split the command.*`maxMessageBytes`/),
      });
      for (const data of [...filled, randomBytes(limitBytes)]) {
        await propose(data);
      }
    }
    expect(dropped).toEqual([]);
  });

  test.each([
    { way: "many small entries", everyEntries: 10_000, data: word("w") },
    { way: "a snapshot", everyEntries: 50, data: randomBytes(100) },
  ])("a follower catches up from $way", async ({ everyEntries, data }) => {
    const { leader, follower, followerId } = await startAll(codec, everyEntries);
    await follower.close({ timeoutMs: 0 });
    const writes = Array.from({ length: 300 }, () => leader.propose(data));
    await cluster.clock.settle(Promise.all(writes));
    await cluster.clock.run(100);
    const returned = await start(followerId, codec, everyEntries);
    await cluster.clock.run(1000);
    expect(dropped).toEqual([]);
    expect(returned.currentStatus().lastApplied).toBe(leader.currentStatus().lastApplied);
  });
});

test("a configuration too large for a message is rejected, and writes continue", async () => {
  const { leader } = await startAll(numbers);
  const changes = Array.from({ length: 30 }, (_, at) => {
    return { type: "addLearner", id: `${at}`.padEnd(250, "x") } as const;
  });
  const changing = cluster.clock.settle(leader.changeMembership(changes));
  expect(await rejectionOf(changing)).toMatchObject({
    code: "QUORATE_CHANGE_REJECTED",
    details: { reason: "tooLarge" },
  });
  await cluster.clock.settle(leader.propose(word("next")));
  expect(dropped).toEqual([]);
});

test("a node refuses to start if its codec leaves too little room in a message", async () => {
  cluster = new TestCluster(3);
  const transport = transportOf("n1", numbers, 8192);
  expect(await rejectionOf(cluster.start("n1", { transport }))).toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringMatching(/ 8192 bytes.*"numbers" codec.* at least 1024$/),
  });
});

test("a node refuses to start if its codec can't encode a large message", async () => {
  cluster = new TestCluster(3);
  const spreading = codecOf("spreading", (envelope) =>
    json(envelope, (bytes) => btoa(String.fromCharCode(...bytes))),
  );
  const transport = transportOf("n1", spreading, 2 ** 20);
  expect(await rejectionOf(cluster.start("n1", { transport }))).toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringContaining('"spreading" codec failed to encode'),
  });
});
