// Tests runtime argument validation, which protects applications that don't use a type checker. An
// invalid value must be rejected before it has any effect, with an error that names the value.
import {
  memoryArchive,
  memoryLogStorage,
  memoryNetwork,
  memorySnapshotStore,
} from "@quorate/memory";
import {
  clusterDataFromSnapshot,
  encodeAddress,
  healthOf,
  metricsOf,
  RaftNode,
  registerMetrics,
} from "../../src/index.ts";
import { TestCluster, type TestNode, WordList, word } from "../support/cluster.ts";
import { afterEach, describe, expect, test } from "vitest";

let cluster: TestCluster;
afterEach(() => cluster?.close());

/** A node's methods as they appear to a plain JavaScript caller. */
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

describe("a call with an invalid argument", () => {
  test.each<[keyof Untyped, readonly unknown[], string]>([
    ["propose", ["hello"], "data must be a Uint8Array, not a string of 5 characters."],
    ["propose", [{ add: 1 }], "data must be a Uint8Array, not an object."],
    ["propose", [], "data must be a Uint8Array, not undefined."],
    [
      "propose",
      [word("a"), { timeoutMs: Number.NaN }],
      "options.timeoutMs must be a non-negative number of milliseconds, not NaN.",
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
      "changes[0].id must be a non-empty string, not undefined.",
    ],
    [
      "changeMembership",
      [[{ type: "addLearner", id: "d", address: { peer: "d" } }]],
      "changes[0].address must be a non-empty string, not an object.",
    ],
    [
      "changeMembership",
      [[{ type: "addLearner", id: "d", promotes: "yes" }]],
      'changes[0].promotes must be true or false, not "yes".',
    ],
    [
      "changeMembership",
      [[{ type: "move", id: "n1" }]],
      "changes[0].address must be a non-empty string, not undefined.",
    ],
    ["transferLeadership", [{ to: "n2" }], "to must be a non-empty string, not an object."],
  ])("%s(%j) is rejected", async (call, values, message) => {
    const node = await leader();
    const { lastIndex } = node.currentStatus();
    // Bypass the type checker, which would otherwise reject these calls at compile time.
    const untyped = node as unknown as Untyped;
    await expect(untyped[call](...values)).rejects.toMatchObject({
      code: "QUORATE_ARGUMENT_INVALID",
      outcome: "none",
      message,
    });
    expect(node.currentStatus()).toMatchObject({ state: "running", lastIndex });
  });
});

test("a command's bytes are captured when it's proposed, whatever the buffer type", async () => {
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

describe("starting with invalid options", () => {
  const correct = () => ({
    id: "n1",
    members: { n1: {} },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("n1"),
    stateMachine: new WordList(),
  });

  test.each<[object, string]>([
    [{ cluster: "" }, "cluster must be a non-empty string"],
    [{ cluster: "\uFEFForders" }, "cluster must be a string of 1 to 256 characters without"],
    [{ id: "n\uFFFD" }, "id must be a string of 1 to 256 characters without"],
    [
      { members: { n1: {}, "n\uFFFD": {} } },
      "property names in members must be a string of 1 to 256",
    ],
    [{ members: ["n1"] }, "members must be an object, not an array of length 1."],
    [{ members: { n1: 7100 } }, "members.n1 must be a non-empty string"],
    [{ raft: { heartbeat: 5 } }, "unknown option `raft.heartbeat` passed to `RaftNode.start`"],
    [{ raft: { electionTimeoutMs: 5 } }, "`raft.electionTimeoutMs`: 5"],
    [{ raft: { readmission: "never" } }, '`raft.readmission`: "never"'],
    [{ limits: { maxPendingReads: 0 } }, "`limits.maxPendingReads`: 0"],
    [{ storage: undefined }, "storage must be a log storage adapter with the methods"],
    [
      { stateMachine: { apply: () => [] } },
      "stateMachine must be a state machine with the methods",
    ],
    [
      { snapshots: { store: memoryLogStorage() } },
      "snapshots.store must be a snapshot store with the methods",
    ],
    [{ onEvent: "log" }, "onEvent must be a function, not a string of 3 characters."],
    [{ snapshot: {} }, "unknown option `snapshot` passed to `RaftNode.start`"],
  ])("%j is rejected", async (wrong, message) => {
    const started = RaftNode.start({ ...correct(), ...wrong });
    await expect(started).rejects.toMatchObject({ code: "QUORATE_OPTIONS_INVALID" });
    await expect(started).rejects.toThrow(message);
  });

  test.each<[object, string]>([
    [{ storage: "data/a" }, 'pass `files("data/a")`'],
    [{ storage: "postgres://me:hunter2@host" }, "pass `files(…)`"],
    [{ storage: "9f".repeat(32) }, "pass `files(…)`"],
    [{ archive: "s3://shop/a?region=eu" }, "pass `s3Archive(…)`"],
    [{ snapshots: { store: "data/a" } }, 'pass `fileSnapshotStore({ directory: "data/a" })`'],
    [{ transport: "tcp" }, "pass `tcp({ codec: msgpackCodec() })`"],
    [{ archive: "s3://shop/a" }, 'pass `s3Archive("s3://shop/a")`'],
    [{ archive: "/backups" }, 'pass `directoryArchive("/backups")`'],
    [{ storage: memoryLogStorage }, "as in `memoryLogStorage(…)`"],
    [{ snapshots: { store: memorySnapshotStore } }, "as in `memorySnapshotStore(…)`"],
    [{ archive: memoryArchive }, "as in `memoryArchive(…)`"],
    [{ stateMachine: WordList }, "as in `new WordList(…)`"],
    [{ transport: () => () => {} }, "pass a function that returns a transport"],
  ])("the hint for %o shows the call to make", async (wrong, hint) => {
    await expect(RaftNode.start({ ...correct(), ...wrong })).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      hint: expect.stringContaining(hint),
    });
  });

  test("the required methods are listed for a function, but not for a path", async () => {
    const startWith = (wrong: object) => RaftNode.start({ ...correct(), ...wrong });
    await expect(startWith({ stateMachine: () => [] })).rejects.toThrow("the methods apply");
    await expect(startWith({ storage: "data/a" })).rejects.toThrow("a log storage adapter, not");
  });

  test("a missing options object is rejected", async () => {
    // The cast simulates a plain JavaScript caller that forgets the argument.
    await expect(RaftNode.start(undefined as never)).rejects.toThrow(
      "the options argument must be an object, not undefined.",
    );
  });
});

test.each([clusterDataFromSnapshot, encodeAddress, healthOf, metricsOf, registerMetrics])(
  "%o rejects a string argument",
  (call) => {
    expect(() => Reflect.apply(call, undefined, ["127.0.0.1:7100"])).toThrow(
      /must be .*, not "127.0.0.1:7100"/,
    );
  },
);

test("the hint for an invalid address shows the expected format", () => {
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
