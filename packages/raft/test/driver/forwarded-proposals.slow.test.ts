// Tests proposals that a follower forwards to the leader with the `forward` option. Whatever
// happens to the request or the response, the command must run at most once and the reported
// outcome must be correct.
import type { Message } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { BUNDLE_CALL_TYPE, encodeBundle } from "../../src/calls/bundle-format.ts";
import { encodeJson } from "../../src/messaging/json.ts";
import { TestCluster, type TestNode, type TestOptions, word } from "../support/cluster.ts";

const forward = { forward: true };
const unknown = { code: "QUORATE_PROPOSAL_TIMEOUT", outcome: "unknown" };

let cluster: TestCluster;
let leader: TestNode;
let follower: TestNode;
let leaderId: string;
let followerId: string;
let mustHold: (message: Message) => boolean;
/** One callback per delayed message. Calling it sends the message. */
let held: (() => void)[];

beforeEach(async () => {
  cluster = new TestCluster(3);
  mustHold = () => false;
  held = [];
  for (const id of cluster.ids) await start(id);
  ({ leader, leaderId, follower, followerId } = await cluster.roles());
});
afterEach(() => cluster.close());

function start(id: string, options: TestOptions = {}): Promise<TestNode> {
  const transport = cluster.network.transport(id);
  const send = transport.send.bind(transport);
  transport.send = (message) => {
    if (mustHold(message)) held.push(() => send(message));
    else send(message);
  };
  const snapshots = { store: memorySnapshotStore(cluster.disks.get(id)), retainEntries: 0 };
  return cluster.start(id, { transport, snapshots, ...options });
}

async function sendHeld(): Promise<void> {
  mustHold = () => false;
  for (const send of held) send();
  await cluster.clock.run(100);
}

async function words(): Promise<readonly string[]> {
  await cluster.clock.settle(follower.ready());
  return (await follower.query("all", { consistency: "stale" })).result;
}

const isEntryFor = (id: string, { type, to }: Message) => type === "appendRequest" && to === id;

test("every node accepts proposals, and each caller gets its own command's result", async () => {
  const calls = cluster.ids.map((id) => cluster.node(id).propose(word(id), forward));
  const proposed = await cluster.clock.settle(Promise.all(calls));
  const all = await words();
  expect(proposed.map(({ result }) => all[result - 1])).toEqual(cluster.ids);
});

test("a follower keeps the result if it applies the command before the response", async () => {
  mustHold = ({ type }) => type === "callResponse";
  const proposed = follower.propose(word("a"), forward);
  await cluster.clock.run(100);
  await cluster.clock.settle(leader.propose(word("b")));
  expect(await words()).toEqual(["a", "b"]);
  await sendHeld();
  expect(await proposed).toMatchObject({ result: 1 });
});

test("a forwarded proposal doesn't resolve until the follower has applied it", async () => {
  mustHold = (message) => isEntryFor(followerId, message);
  const proposed = follower.propose(word("a"), forward);
  const read = proposed.then(() => follower.query("all", { consistency: "stale" }));
  await cluster.clock.run(100);
  await sendHeld();
  expect(await read).toMatchObject({ result: ["a"] });
});

test.each([
  ["before", true],
  ["after", false],
])("a snapshot installed %s the response makes the outcome unknown", async (_, isLate) => {
  const isResponse = ({ type }: Message) => isLate && type === "callResponse";
  mustHold = (message) => isEntryFor(followerId, message) || isResponse(message);
  const failure = rejectionOf(follower.propose(word("a"), forward));
  await cluster.clock.run(50);
  await cluster.clock.settle(leader.takeSnapshot());
  mustHold = isResponse;
  expect(await words()).toEqual(["a"]);
  await sendHeld();
  expect(await failure).toMatchObject({ ...unknown, message: expect.stringMatching(/snapshot/) });
});

test("a duplicated request is only appended once", async () => {
  mustHold = ({ type }) => type === "callRequest";
  const proposed = follower.propose(word("a"), forward);
  await sendHeld();
  await sendHeld();
  await proposed;
  expect(await words()).toEqual(["a"]);
});

test("a delayed request has no effect if its leader is re-elected in a later term", async () => {
  mustHold = ({ type }) => type === "callRequest";
  const failure = rejectionOf(follower.propose(word("a"), forward));
  await cluster.clock.settle(leader.transferLeadership(followerId));
  await cluster.clock.settle(follower.transferLeadership(leaderId));
  await sendHeld();
  expect(await failure).toMatchObject(unknown);
  expect(await words()).toEqual([]);
});

test("a request that reaches a former leader is rejected there and retried", async () => {
  mustHold = ({ type }) => type === "callRequest";
  const proposed = follower.propose(word("a"), forward);
  await cluster.clock.settle(leader.transferLeadership(followerId));
  await sendHeld();
  expect(await proposed).toMatchObject({ term: follower.currentStatus().term });
  expect(await words()).toEqual(["a"]);
});

test("losing the leader gives an unknown outcome without a timeout or a retry", async () => {
  mustHold = ({ type }) => type === "callResponse";
  const failure = rejectionOf(follower.propose(word("a"), { ...forward, timeoutMs: Infinity }));
  await cluster.clock.run(100);
  await leader.close({ timeoutMs: 0 });
  expect(await cluster.clock.settle(failure)).toMatchObject(unknown);
  expect(await words()).toEqual(["a"]);
});

test("the outcome is unknown after a timeout, an abort or a close", async () => {
  mustHold = ({ type }) => type === "callRequest";
  const abort = new AbortController();
  const failures = [{ timeoutMs: 10 }, { signal: abort.signal }, {}].map((options) =>
    rejectionOf(follower.propose(word("a"), { ...forward, ...options })),
  );
  abort.abort();
  await cluster.clock.run(100);
  await follower.close({ timeoutMs: 0 });
  expect(await Promise.all(failures)).toMatchObject([
    unknown,
    { code: "QUORATE_ABORTED", outcome: "unknown" },
    { code: "QUORATE_CLOSED", outcome: "unknown" },
  ]);
});

test("the leader stops waiting for a commit when the caller's timeout expires", async () => {
  mustHold = ({ type }) => type === "appendResponse";
  const { term } = leader.currentStatus();
  const request = encodeBundle({ term, commands: [{ timeoutMs: 10, data: word("a") }] });
  const response = follower.peerCalls.call(leaderId, request, { timeoutMs: 100 });
  const text = new TextDecoder().decode(await cluster.clock.settle(response));
  expect(text).toContain("wasn't committed in time");
});

test("a follower with no leader rejects the proposal without forwarding it", async () => {
  cluster.isolate(followerId);
  await cluster.clock.run(2000);
  const failure = await cluster.clock.settle(rejectionOf(follower.propose(word("a"), forward)));
  expect(failure).toMatchObject({ code: "QUORATE_NO_LEADER", outcome: "none" });
});

test("a follower enforces the command size and pending byte limits before sending", async () => {
  mustHold = ({ type }) => type === "callRequest";
  const send = (mib: number) => rejectionOf(follower.propose(new Uint8Array(mib << 20), forward));
  expect(await send(2)).toMatchObject({ code: "QUORATE_TOO_LARGE", outcome: "none" });
  const failures = Array.from({ length: 9 }, () => send(1));
  expect(await failures[8]).toMatchObject({ code: "QUORATE_BUSY", outcome: "none" });
  await cluster.clock.run(0);
  expect(held).toHaveLength(8);
});

test("the leader rejects forwarded proposals over its limit without applying them", async () => {
  const followers = cluster.ids.filter((id) => id !== leaderId).map((id) => cluster.node(id));
  const calls = followers.flatMap((node) =>
    Array.from({ length: 5001 }, () => node.propose(word("a"), forward)),
  );
  const ends = await cluster.clock.settle(Promise.allSettled(calls));
  const message = expect.stringContaining("forwarded proposals on the leader");
  const busy = { reason: { code: "QUORATE_BUSY", outcome: "none", message } };
  expect(ends.filter(({ status }) => status === "rejected")).toMatchObject([busy, busy]);
  const next = await cluster.clock.settle(follower.propose(word("b"), forward));
  expect(next.result).toBe(10_001);
});

describe("proposals made in the same turn", () => {
  const proposeAll = (all: readonly string[]) =>
    Promise.allSettled(all.map((letters) => follower.propose(word(letters), forward)));

  test("share one request, and are applied once and in order if it's duplicated", async () => {
    mustHold = ({ type }) => type === "callRequest";
    const ends = proposeAll(["a", "", "a", "b"]);
    await cluster.clock.run(0);
    expect(held).toHaveLength(1);
    await sendHeld();
    await sendHeld();
    expect(await ends).toMatchObject([1, 2, 3, 4].map((result) => ({ value: { result } })));
    expect(await words()).toEqual(["a", "", "a", "b"]);
  });

  test("succeed or fail independently", async () => {
    await cluster.close();
    for (const id of cluster.ids) await start(id, { limits: { maxUncommittedBytes: 200 } });
    ({ follower } = await cluster.roles());
    expect(await cluster.clock.settle(proposeAll(["a", "x".repeat(100), "b"]))).toMatchObject([
      { value: { result: 1 } },
      { reason: { code: "QUORATE_BUSY", outcome: "none" } },
      { value: { result: 2 } },
    ]);
  });

  test("time out and abort independently", async () => {
    mustHold = ({ type }) => type === "callResponse";
    const abort = new AbortController();
    const late = rejectionOf(follower.propose(word("a"), { ...forward, timeoutMs: 10 }));
    const aborted = rejectionOf(follower.propose(word("b"), { ...forward, signal: abort.signal }));
    const patient = follower.propose(word("c"), forward);
    await cluster.clock.run(50);
    abort.abort();
    expect(await late).toMatchObject(unknown);
    expect(await aborted).toMatchObject({ code: "QUORATE_ABORTED", outcome: "unknown" });
    await cluster.clock.run(50);
    await sendHeld();
    expect(await patient).toMatchObject({ result: 3 });
  });

  test("aren't sent if aborted in that turn, and ignore later buffer changes", async () => {
    const abort = new AbortController();
    const data = word("a");
    const proposed = follower.propose(data, forward);
    const aborted = rejectionOf(follower.propose(word("b"), { ...forward, signal: abort.signal }));
    abort.abort();
    data.fill(0);
    await cluster.clock.settle(Promise.all([proposed, aborted]));
    expect(await words()).toEqual(["a"]);
  });

  test("have no effect if the node is closed in that turn", async () => {
    const ends = proposeAll(["a"]);
    await follower.close({ timeoutMs: 0 });
    expect(await ends).toMatchObject([{ reason: { code: "QUORATE_CLOSED", outcome: "none" } }]);
  });

  test.each([
    ["too few outcomes", [2]],
    ["too many outcomes", [2, 3, 4]],
    ["a repeated index", [2, 2]],
    ["an old index", [1, 2]],
    ["a fractional index", [2, 2.5]],
    ["an incomplete error", [2, { outcome: "none" }]],
    ["null", [2, null]],
    ["a number instead of a list", 2],
  ])("have unknown outcomes if the response contains %s", async (_, result) => {
    leader.peerCalls.handle(BUNDLE_CALL_TYPE, () => encodeJson({ result }));
    const reason = { ...unknown, message: expect.stringContaining("invalid response") };
    expect(await cluster.clock.settle(proposeAll(["a", "b"]))).toMatchObject([
      { reason },
      { reason },
    ]);
  });

  test("are rejected as a whole if their request is malformed", async () => {
    const { term } = leader.currentStatus();
    const command = { timeoutMs: 100, data: word("a") };
    const withSecond = (timeoutMs: number) =>
      encodeBundle({ term, commands: [command, { ...command, timeoutMs }] });
    const requests = [
      withSecond(Number.NaN),
      withSecond(-1),
      withSecond(100).subarray(0, -1),
      withSecond(100).subarray(0, 5),
      Uint8Array.of(...withSecond(100), 0),
      encodeBundle({ term, commands: Array.from({ length: 129 }, () => command) }),
    ];
    for (const request of requests) {
      const response = await cluster.clock.settle(follower.peerCalls.call(leaderId, request, {}));
      expect(new TextDecoder().decode(response)).toContain("couldn't decode a forwarded proposal");
    }
    expect(await words()).toEqual([]);
  });

  test("fit within the smallest message size limit, and so do their errors", async () => {
    await cluster.close();
    const sizes: number[] = [];
    for (const id of cluster.ids) {
      const transport = cluster.network.transport(id);
      const send = transport.send.bind(transport);
      transport.send = (message) => {
        if ("data" in message) sizes.push(message.data.byteLength);
        send(message);
      };
      Object.defineProperty(transport, "maxMessageBytes", { value: 8192 });
      await start(id, { transport, limits: { maxUncommittedBytes: 1 } });
    }
    ({ follower } = await cluster.roles());
    const all = Array.from({ length: 100 }, (_, position) => "a".repeat(position < 90 ? 1 : 3000));
    const ends = await cluster.clock.settle(proposeAll(all));
    expect(ends).toMatchObject(all.map(() => ({ reason: { code: "QUORATE_BUSY" } })));
    expect(Math.max(...sizes)).toBeLessThan(follower.limits.maxCommandBytes);
  });
});
