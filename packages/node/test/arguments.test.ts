// Programs without a type checker: a value of a wrong type is rejected before it has any effect,
// with an error that names the value.
import { memoryNetwork, memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import {
  clusterDataFromSnapshot,
  encodeAddress,
  healthOf,
  metricsOf,
  RaftNode,
  registerMetrics,
} from "@quorate/raft";
import { TestCluster, type TestNode, WordList, word } from "@quorate/raft/test/support/cluster.ts";
import { defineState } from "@quorate/state";
import { afterEach, describe, expect, test } from "vitest";
import { startNode } from "../src/index.ts";

let cluster: TestCluster;
afterEach(() => cluster?.close());

/** The methods of a node as a program without types sees them. */
type Untyped = Readonly<
  Record<
    "propose" | "query" | "changeMembership" | "transferLeadership",
    (...values: unknown[]) => Promise<unknown>
  >
>;

async function leader(): Promise<TestNode> {
  cluster = await TestCluster.started(1);
  return cluster.node(await cluster.elect());
}

describe("a call with a wrong argument", () => {
  test.each<[keyof Untyped, readonly unknown[], string]>([
    ["propose", ["hello"], 'data must be a Uint8Array, not "hello".'],
    ["propose", [{ add: 1 }], "data must be a Uint8Array, not an object."],
    ["propose", [], "data must be a Uint8Array, not undefined."],
    [
      "propose",
      [word("a"), { timeoutMs: Number.NaN }],
      "options.timeoutMs must be a number of milliseconds, 0 or more, not NaN.",
    ],
    [
      "propose",
      [word("a"), { signal: new AbortController() }],
      "options.signal must be an AbortSignal, not an object of type AbortController.",
    ],
    [
      "query",
      ["all", { consistency: "strong" }],
      'options.consistency must be "linearizable" or "lease" or "stale", not "strong".',
    ],
    [
      "query",
      ["all", { minIndex: "5" }],
      'options.minIndex must be a whole number of at least 0, not "5".',
    ],
    [
      "changeMembership",
      [{ type: "remove", id: "n1" }],
      "changes must be an array, not an object.",
    ],
    [
      "changeMembership",
      [[{ type: "remove" }]],
      "changes[0].id must be a string that is not empty, not undefined.",
    ],
    [
      "changeMembership",
      [[{ type: "addLearner", id: "d", address: { peer: "d" } }]],
      "changes[0].address must be a string that is not empty, not an object.",
    ],
    [
      "changeMembership",
      [[{ type: "addLearner", id: "d", promotes: "yes" }]],
      'changes[0].promotes must be true or false, not "yes".',
    ],
    [
      "changeMembership",
      [[{ type: "move", id: "n1" }]],
      "changes[0].address must be a string that is not empty, not undefined.",
    ],
    ["transferLeadership", [{ to: "n2" }], "to must be a string that is not empty, not an object."],
  ])("%s(%j) is rejected", async (call, values, message) => {
    const node = await leader();
    const { lastIndex } = node.currentStatus();
    // The real types would not allow these calls.
    const untyped = node as unknown as Untyped;
    await expect(untyped[call](...values)).rejects.toMatchObject({
      code: "QUORATE_ARGUMENT_INVALID",
      outcome: "none",
      message,
    });
    expect(node.currentStatus()).toMatchObject({ state: "running", lastIndex });
  });
});

test("a command reaches every state machine as the bytes that it had at the call, in any kind of buffer", async () => {
  cluster = new TestCluster(3);
  const seen = new Map<string, unknown[]>();
  for (const id of cluster.ids) {
    const machine = new WordList();
    const apply = machine.apply.bind(machine);
    machine.apply = (batch) => {
      seen.set(id, [
        ...(seen.get(id) ?? []),
        ...batch.map(({ data }) => [data.constructor.name, String(data)]),
      ]);
      return apply(batch);
    };
    await cluster.start(id, { stateMachine: machine });
  }
  const node = cluster.node(await cluster.elect());
  const buffer = Buffer.from("a");
  const shared = new Uint8Array(new SharedArrayBuffer(1));
  const scratch = new Uint8Array(100);
  const written = [
    node.propose(buffer),
    node.propose(shared),
    node.propose(scratch.subarray(0, 1)),
  ];
  buffer.write("b");
  shared[0] = 1;
  scratch[0] = 1;
  await cluster.clock.run(200);
  await Promise.all(written);
  const expected = [
    ["Uint8Array", "97"],
    ["Uint8Array", "0"],
    ["Uint8Array", "0"],
  ];
  expect([...seen.values()]).toEqual([expected, expected, expected]);
});

describe("a start with a wrong option", () => {
  const correct = () => ({
    id: "n1",
    members: { n1: {} },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("n1"),
    stateMachine: new WordList(),
  });

  test.each<[object, string]>([
    [{ cluster: "" }, "cluster must be a string that is not empty"],
    [{ cluster: "\uFEFForders" }, "cluster must be text of 1 to 256 characters without"],
    [{ id: "n\uFFFD" }, "id must be text of 1 to 256 characters without"],
    [{ members: { n1: {}, "n\uFFFD": {} } }, "a property of members must be text"],
    [{ members: ["n1"] }, "members must be an object, not an array of 1."],
    [{ members: { n1: 7100 } }, "members.n1 must be a string"],
    [{ raft: { heartbeat: 5 } }, "RaftNode.start has no option raft.heartbeat"],
    [{ raft: { electionTimeoutMs: 5 } }, "raft.electionTimeoutMs is 5, which is invalid"],
    [{ raft: { readmission: "never" } }, 'raft.readmission is "never", which is invalid'],
    [{ limits: { maxPendingReads: 0 } }, "limits.maxPendingReads is 0, which is invalid"],
    [{ storage: undefined }, "storage must be a log storage with the methods"],
    [
      { stateMachine: { apply: () => [] } },
      "stateMachine must be a state machine with the methods",
    ],
    [
      { snapshots: { store: memoryLogStorage() } },
      "snapshots.store must be a snapshot store with the methods",
    ],
    [{ onEvent: "log" }, 'onEvent must be a function, not "log".'],
    [{ snapshot: {} }, "RaftNode.start has no option snapshot"],
  ])("%j is rejected", async (wrong, message) => {
    const started = RaftNode.start({ ...correct(), ...wrong });
    await expect(started).rejects.toMatchObject({ code: "QUORATE_OPTIONS_INVALID" });
    await expect(started).rejects.toThrow(message);
  });

  test("no options at all are rejected", async () => {
    // As a program without types would call it.
    await expect(RaftNode.start(undefined as never)).rejects.toThrow(
      "the argument with the options must be an object, not undefined.",
    );
  });
});

describe("a node for replicated state", () => {
  const empty = defineState({
    tables: {},
    commands: { run: (_tables, input: number) => input },
    queries: { get: (_tables, input: number) => input },
  });
  const correct = () => ({
    cluster: "test",
    id: "a",
    members: { a: "a", b: "b" },
    state: { empty },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("a"),
  });

  test.each<[object, string]>([
    [{ cluster: 5 }, "cluster must be a string"],
    [{ members: ["a"] }, "members must be an object"],
    [{ members: { a: 7100 } }, "members.a must be a string"],
    [{ members: { a: { peer: 7100 } } }, "members.a.peer must be a string"],
    [{ members: { a: { peer: "a", http: "10.0.0.1:8100" } } }, "members.a.http must be a URL"],
    [
      { members: { a: "a", b: { peer: "b", http: "localhost:8100" } } },
      "members.b.http must be a URL",
    ],
    [
      { members: { a: { peer: "a", http: "http://10.0.0.1:8100/" } } },
      "members.a.http must be a URL",
    ],
    [
      { members: { a: { peer: "a", client: "tcp://10.0.0.1:8200" } } },
      "members.a.client must be HOST:PORT",
    ],
    [{ members: { a: { peer: "a", client: "10.0.0.1" } } }, "members.a.client must be HOST:PORT"],
    [{ members: { a: "a".repeat(2000) } }, "1024"],
    [{ state: empty }, "state is one definition"],
    [{ transport: undefined }, "transport must be a transport"],
    [{ bootstrapUntil: "tomorrow" }, "bootstrapUntil must be a date and time with a zone"],
    [{ onEvent: "log" }, "onEvent must be a function"],
    [{ raft: { leaseReads: "yes" } }, 'raft.leaseReads is "yes", which is invalid'],
    [{ peer: "app.internal:7100" }, "startNode has no option peer"],
  ])("does not start with wrong option %#", async (wrong, message) => {
    await expect(startNode({ ...correct(), ...wrong })).rejects.toThrow(message);
  });

  test("uses inherited options, such as the getters of a class", async () => {
    const options = Object.create({
      ...correct(),
      members: { a: "a" },
      limits: { maxCommandBytes: 10_000 },
    });
    await using node = await startNode(options);
    await node.ready({ timeoutMs: 5000 });
    await expect(node.raft.propose(new Uint8Array(10_001))).rejects.toMatchObject({
      code: "QUORATE_TOO_LARGE",
    });
  });

  test("uses inherited options beside a pair of stores", async () => {
    const storage = { storage: memoryLogStorage(), snapshots: { store: memorySnapshotStore() } };
    const options = Object.create({ ...correct(), members: { a: "a" }, storage });
    await using node = await startNode(options);
    expect(node.id).toBe("a");
  });

  test("uses inherited options for snapshots", async () => {
    const snapshots = Object.create({ store: memorySnapshotStore(), retainEntries: 0 });
    await using node = await startNode({ ...correct(), members: { a: "a" }, snapshots });
    await node.ready({ timeoutMs: 5000 });
    const snapshot = await node.takeSnapshot();
    expect(node.raft.currentStatus().firstIndex - 1).toBe(snapshot?.index);
  });

  test("a call that waits for a session keeps the input that it had at the call", async () => {
    const echo = defineState({
      tables: {},
      commands: { run: (_, input: { n: number }) => input.n },
      queries: {},
    });
    await using node = await startNode({ ...correct(), members: { a: "a" }, state: { echo } });
    const input = { n: 1 };
    const calls = Promise.all([
      node.call.echo.run(input),
      node.batch((call) => [call.echo.run(input)]),
    ]);
    input.n = 2;
    expect(await calls).toEqual([1, [{ status: "fulfilled", value: 1 }]]);
  });

  test("a read and a watch keep the input that they had at the call", async () => {
    const echo = defineState({
      tables: {},
      commands: {},
      queries: { get: (_, input: { n: number }) => input.n },
    });
    await using node = await startNode({ ...correct(), members: { a: "a" }, state: { echo } });
    const input = { n: 1 };
    const [read, watch] = [node.read.echo.get(input), node.watch.echo.get(input)];
    input.n = 2;
    expect([await read, (await watch.next()).value]).toEqual([1, 1]);
  });

  test.each([{ timeoutMs: "500" }, { timeoutMs: Number.NaN }, { signal: {} }])(
    "rejects the options %j at once",
    async (wrong) => {
      await using node = await startNode(correct());
      const options = wrong as never; // as a program without types would pass them
      const invalid = { code: "QUORATE_ARGUMENT_INVALID", outcome: "none" };
      await expect(node.call.empty.run(1, options)).rejects.toMatchObject(invalid);
      await expect(node.read.empty.get(1, options)).rejects.toMatchObject(invalid);
      await expect(node.ready(options)).rejects.toMatchObject(invalid);
      expect(() => node.watch.empty.get(1, { signal: options })).toThrow("options.signal must be");
    },
  );
});

test.each([
  clusterDataFromSnapshot,
  defineState,
  encodeAddress,
  healthOf,
  metricsOf,
  registerMetrics,
])("%o rejects text", (call) => {
  expect(() => Reflect.apply(call, undefined, ["127.0.0.1:7100"])).toThrow(
    /must be .*, not "127.0.0.1:7100"/,
  );
});

test("the hint for a wrong address shows the form of that address", () => {
  const hint = expect.stringContaining('http: "http://localhost:8100"');
  expect(() => encodeAddress({ http: "10.0.0.1:8100" })).toThrow(expect.objectContaining({ hint }));
});

test.each([
  { http: "http://[::1]:8100", client: "[::1]:8200" },
  { http: "https://shop.example", client: "n1:8200" },
  { http: "https://proxy.example:8443/n1" },
])("the addresses %j are accepted", (address) => {
  expect(JSON.parse(encodeAddress(address))).toEqual(address);
});
