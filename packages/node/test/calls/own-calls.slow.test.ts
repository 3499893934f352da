// The calls that a member makes itself: how they are forwarded and retried, and which outcome they
// report.
import { codeOf, type Message } from "@quorate/contracts";
import { type Calls, defineState } from "@quorate/state";
import { encodeCall, encodeRequest } from "@quorate/state/protocol";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { callTypes } from "../../src/peer-calls.ts";
import { Cluster, counters, hit, members } from "../support/state-cluster.ts";

let cluster = new Cluster();

/** `add` responds with a string of the length `by`. */
const wordy = defineState({
  ...counters,
  commands: { add: (_tables, { by }: typeof hit) => "x".repeat(by) },
}) as unknown as typeof counters;
const withoutAdd = defineState({ ...counters, commands: {} }) as unknown as typeof counters;

/** Returns counters whose `add` begins with `action`. */
function countersThatFirst(action: () => void): typeof counters {
  const add: typeof counters.commands.add = (tables, input) => {
    action();
    return counters.commands.add(tables, input);
  };
  return defineState({ ...counters, commands: { add } });
}

async function started(definition = counters, options: Parameters<Cluster["start"]>[2] = {}) {
  cluster = new Cluster();
  for (const id of members) await cluster.start(id, definition, options);
  for (const node of cluster.nodes.values()) await cluster.settle(node.ready());
  const follower = cluster.node(members.find((id) => id !== cluster.leader) ?? "none");
  return { leader: cluster.node(cluster.leader), follower };
}

afterEach(async () => {
  for (const node of cluster.nodes.values()) await node.close();
});

test("the calls of one turn share one message and one entry", async () => {
  const { leader, follower } = await started();
  const requests: Message[] = [];
  cluster.onSend = (message) => {
    const isForwarded = message.type === "callRequest" && message.data[0] === callTypes.forwarded;
    if (isForwarded) requests.push(message);
  };
  const { lastIndex } = leader.raft.currentStatus();
  const calls = Array.from({ length: 100 }, () => follower.call.counters.add(hit));
  await Promise.resolve();
  const results = await cluster.settle(Promise.all(calls));
  expect(results).toEqual(calls.map((_, at) => at + 1));
  expect(requests).toHaveLength(1);
  expect(leader.raft.currentStatus().lastIndex).toBe(lastIndex + 1);
});

test("results that are too large for a message reach a follower's callers through the log", async () => {
  const { follower } = await started(wordy);
  let largest = 0;
  cluster.onSend = (message) => {
    if (message.type === "callResponse") largest = Math.max(largest, message.data.length);
  };
  const calls = [3_000_000, 20_000, 20_000].map((by) =>
    follower.call.counters.add({ name: "", by }),
  );
  const results: unknown[] = await cluster.settle(Promise.all(calls));
  expect(results.map((result) => String(result).length)).toEqual([3_000_000, 20_000, 20_000]);
  expect(largest).toBeLessThan(40_000);
});

test.each([
  { name: "long inputs", input: { name: "n".repeat(1000), by: 1 } },
  { name: "short inputs", input: hit },
])("many forwarded calls with $name fit a transport for small messages", async ({ input }) => {
  // A transport for messages of 8 KiB allows commands of this size.
  const { follower } = await started(counters, { limits: { maxCommandBytes: 4096 } });
  cluster.isLost = (message) => message.type === "callRequest" && message.data.length > 8192;
  const calls = Array.from({ length: 128 }, (_, at) =>
    follower.call.counters.add(input, { idempotencyKey: `${"k".repeat(100)}${at}` }),
  );
  expect(await cluster.settle(Promise.all(calls))).toContain(128);
});

test("large forwarded results need no response that is too large for the transport", async () => {
  const { follower } = await started(wordy, { limits: { maxCommandBytes: 4096 } });
  let largest = 0;
  cluster.onSend = (message) => {
    if (message.type === "callResponse") largest = Math.max(largest, message.data.length);
  };
  const lengths = [20_000, ...Array.from({ length: 100 }, () => 200)];
  await cluster.settle(
    Promise.all(lengths.map((by) => follower.call.counters.add({ name: "", by }))),
  );
  expect(largest).toBeLessThanOrEqual(4096);
});

test("an idle node acknowledges large results, so that they do not fill the memory", async () => {
  const { leader, follower } = await started(wordy);
  await cluster.settle(follower.call.counters.add({ name: "", by: 100_000 }));
  await cluster.clock.run(1500);
  expect(leader.machine.size().resultBytes).toBe(0);
});

test("a new command is retried until a leader has it", async () => {
  const { leader, follower } = await started(withoutAdd);
  await follower.close();
  const updated = await cluster.start(follower.id, counters);
  const early = rejectionOf(updated.call.counters.add(hit, { timeoutMs: 1000 }));
  expect(await cluster.settle(early)).toMatchObject({
    code: "QUORATE_NOT_DEFINED",
    details: { reason: "command" },
    outcome: "none",
  });
  const call = updated.call.counters.add(hit, { idempotencyKey: "k" });
  await cluster.clock.run(500);
  await cluster.settle(leader.raft.transferLeadership(updated.id));
  expect(await cluster.settle(call)).toBe(1);
});

test("a call that is retried in an ended session has an unknown outcome", async () => {
  const { follower } = await started(counters, { stateLimits: { sessionTimeoutMs: 2000 } });
  const call = rejectionOf(follower.call.counters.add(hit, { timeoutMs: 20_000 }));
  cluster.isLost = ({ to }) => to === follower.id;
  await cluster.clock.run(100);
  cluster.isLost = ({ from, to }) => to === follower.id || from === follower.id;
  await cluster.clock.run(4000);
  // The follower receives the result of its retried call before it receives the log.
  cluster.isLost = ({ type, to }) => to === follower.id && type === "appendRequest";
  expect(await cluster.settle(call)).toMatchObject({
    code: "QUORATE_SESSION_UNKNOWN",
    outcome: "unknown",
  });
});

test("a transfer of leadership under load leaves no call of a client with an unknown outcome", async () => {
  const { leader, follower } = await started();
  const request = encodeCall({ path: "counters.add", input: hit });
  const sealed = [leader.runRequest(request), leader.runRequest(request)];
  const ends = new Promise((resolve) => {
    // This runs between the leader's turn, which seals those calls, and the turn of Raft.
    cluster.clock.defer(() => {
      const late = leader.runRequest(request);
      resolve(Promise.allSettled([...sealed, late, leader.raft.transferLeadership(follower.id)]));
    });
  });
  expect(await cluster.settle(ends)).toMatchObject([
    { value: { result: { value: 1 } } },
    { value: { result: { value: 2 } } },
    { reason: { outcome: "none" } },
    { value: { leaderId: follower.id } },
  ]);
});

test.each([
  { idempotencyKey: "k".repeat(129) },
  { idempotencyKey: "ä".repeat(65) },
  { idempotencyKey: "" },
])("an idempotency key outside of 1 to 128 bytes is rejected", async (options) => {
  const { leader } = await started();
  await expect(leader.call.counters.add(hit, options)).rejects.toMatchObject({
    code: "QUORATE_ARGUMENT_INVALID",
  });
});

test("the calls of a bundle end independently, and an unknown command delays no other call", async () => {
  const { leader, follower } = await started();
  await follower.close();
  const commands = { ...counters.commands, reset: () => {} };
  const next = defineState({ ...counters, commands });
  const node = await cluster.start(follower.id, next);
  await cluster.settle(node.ready());
  // The type of the cluster's nodes lacks the new command.
  const { add, reset } = (node.call as unknown as Calls<{ counters: typeof next }, never>).counters;
  const calls = [add(hit), reset(), add({ name: "hits", by: -5 }), add(hit)];
  const ends: unknown[] = [];
  for (const call of calls) {
    call.then(
      (result) => ends.push(result),
      (error: unknown) => ends.push(codeOf(error)),
    );
  }
  await cluster.clock.run(100);
  expect(ends).toEqual([1, "NEGATIVE", 2]);
  await cluster.settle(leader.raft.transferLeadership(node.id));
  await cluster.settle(Promise.allSettled(calls));
  expect(ends).toEqual([1, "NEGATIVE", 2, undefined]);
});

test("a bundle that is lost with its leader is retried call by call", async () => {
  const { leader, follower } = await started();
  cluster.isLost = ({ from }) => from === leader.id;
  const calls = Array.from({ length: 20 }, () => follower.call.counters.add(hit));
  expect(await cluster.settle(Promise.all(calls))).toEqual(calls.map((_, at) => at + 1));
});

test("a retry takes effect although its leader hands over between its start and its run", async () => {
  const { leader, follower } = await started();
  let attempts = 0;
  cluster.isLost = (message) => {
    if (message.type !== "callRequest" || message.data[0] !== callTypes.forwarded) return false;
    attempts += 1;
    return attempts <= 2;
  };
  // The first entry after the two lost attempts is the start of the third attempt.
  cluster.onSend = (message) => {
    if (attempts < 3 || message.type !== "appendRequest" || message.entries.length === 0) return;
    cluster.onSend = () => {};
    void leader.raft.transferLeadership(follower.id);
  };
  expect(await cluster.settle(follower.call.counters.add(hit, { timeoutMs: 15_000 }))).toBe(1);
  expect(cluster.leader).toBe(follower.id);
});

test("the calls of a bundle with large results all end, in several batches", async () => {
  const { leader } = await started(wordy);
  const calls = Array.from({ length: 8 }, () =>
    leader.call.counters.add({ name: "", by: 900_000 }),
  );
  const results: unknown[] = await cluster.settle(Promise.all(calls));
  expect(results.map((result) => String(result).length)).toEqual(calls.map(() => 900_000));
});

test("a leader ends its turn between the slow calls of a bundle, and keeps their order", async () => {
  let callsInTurn = 0;
  let mostInTurn = 0;
  const slow = countersThatFirst(() => {
    if (callsInTurn === 0) {
      cluster.clock.defer(() => {
        callsInTurn = 0;
      });
    }
    callsInTurn += 1;
    mostInTurn = Math.max(mostInTurn, callsInTurn);
    cluster.clock.skip(12);
  });
  const { leader } = await started(slow);
  const calls = Array.from({ length: 8 }, () => leader.call.counters.add(hit));
  expect(await cluster.settle(Promise.all(calls))).toEqual(calls.map((_, at) => at + 1));
  expect(mostInTurn).toBe(1);
});

test("a bundle that times out between two of its calls has the outcome unknown", async () => {
  const { leader } = await started(countersThatFirst(() => cluster.clock.skip(12)));
  // As in a real event loop, timers that are due fire between two turns.
  cluster.clock.defer = (callback) => void cluster.clock.schedule(cluster.clock.now(), callback);
  const add = () => leader.call.counters.add(hit, { timeoutMs: 30 });
  const ends = await cluster.settle(Promise.allSettled(Array.from({ length: 8 }, add)));
  expect(ends).toMatchObject(ends.map(() => ({ reason: { outcome: "unknown" } })));
  expect(await cluster.settle(leader.call.counters.add(hit))).toBe(9);
});

test("a call that is aborted while its command runs has the outcome unknown", async () => {
  const caller = new AbortController();
  const { leader } = await started(countersThatFirst(() => caller.abort()));
  const call = leader.call.counters.add(hit, { signal: caller.signal });
  expect(await cluster.settle(rejectionOf(call))).toMatchObject({ outcome: "unknown" });
  expect(await cluster.settle(leader.call.counters.add(hit))).toBe(2);
});

test("a node rejects calls while its pending calls exceed their memory limit", async () => {
  const { follower } = await started(wordy, { limits: { maxUncommittedBytes: 2 * 1024 * 1024 } });
  const call = () => follower.call.counters.add({ name: "x".repeat(1_000_000), by: 0 });
  const ends = await cluster.settle(Promise.allSettled(Array.from({ length: 12 }, call)));
  expect(ends.filter(({ status }) => status === "fulfilled")).toHaveLength(9);
  expect(ends.at(-1)).toMatchObject({ reason: { code: "QUORATE_BUSY", outcome: "none" } });
  expect(await cluster.settle(call())).toBe("");
});

test("calls that were rejected by a full cache acknowledge the results that fill it", async () => {
  const { follower } = await started(wordy, { stateLimits: { maxResultBytes: 25_000 } });
  const call = () => follower.call.counters.add({ name: "", by: 10_000 });
  const ends = await cluster.settle(Promise.allSettled(Array.from({ length: 10 }, call)));
  expect(ends.filter(({ status }) => status === "rejected")).toEqual([]);
});

test("the oldest call of a session runs even if later results fill the cache", async () => {
  const { follower } = await started(wordy, { stateLimits: { maxResultBytes: 25_000 } });
  cluster.isLost = ({ type }) => type === "callRequest";
  const oldest = follower.call.counters.add({ name: "", by: 1 });
  await cluster.clock.run(5);
  cluster.isLost = () => false;
  await cluster.settle(follower.call.counters.add({ name: "", by: 30_000 }));
  expect(await cluster.settle(oldest)).toBe("x");
});

test("a node starts and calls although clients have opened all sessions", async () => {
  const options = { stateLimits: { maxSessions: 4 } };
  const { leader, follower } = await started(counters, options);
  const open = () => cluster.settle(leader.runRequest(encodeRequest({ type: "openSession" })));
  await open();
  expect(await open()).toMatchObject({ result: { code: "QUORATE_BUSY" } });
  await follower.close();
  const restarted = await cluster.start(follower.id, counters, options);
  await cluster.settle(restarted.ready({ timeoutMs: 3000 }));
  expect(await cluster.settle(restarted.call.counters.add(hit))).toBe(1);
});

test("an idle node repeats its acknowledgement until a leader has it", async () => {
  const { leader, follower } = await started(wordy);
  await cluster.settle(follower.call.counters.add({ name: "", by: 100_000 }));
  cluster.isLost = ({ type }) => type === "callRequest";
  await cluster.clock.run(7000);
  cluster.isLost = () => false;
  await cluster.clock.run(9000);
  expect(leader.machine.size().resultBytes).toBe(0);
});
