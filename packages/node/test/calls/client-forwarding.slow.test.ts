// Client requests that arrive at a follower and are forwarded to the leader.

import { QuorateError } from "@quorate/contracts";
import { defineState, table } from "@quorate/state";
import { CallerSession } from "@quorate/state/internal";
import {
  type CallIdentity,
  emptyQuery,
  encodeCall,
  encodeRequest,
  unwrap,
} from "@quorate/state/protocol";
import { expect, onTestFinished, test, vi } from "vitest";
import type { StartNodeOptions, StateNode } from "../../src/index.ts";
import { callTypes } from "../../src/peer-calls.ts";
import { Cluster, members } from "../support/state-cluster.ts";

const tally = defineState({
  tables: { values: table<number>("values") },
  commands: {
    add({ values }, { resultBytes = 0 }: { padding?: string; resultBytes?: number }) {
      const count = (values.get("count") ?? 0) + 1;
      values.set("count", count);
      return { count, padding: "x".repeat(resultBytes) };
    },
  },
  queries: { get: ({ values }) => values.get("count") ?? 0 },
});
const state = { tally };
type Node = StateNode<typeof state>;

async function started(options: Partial<StartNodeOptions<typeof state>> = {}) {
  const cluster = new Cluster();
  const nodes = await Promise.all(members.map((id) => cluster.startWith(id, state, options)));
  onTestFinished(async () => void (await Promise.all(nodes.map((node) => node.close()))));
  await cluster.settle(Promise.all(nodes.map((node) => node.ready())));
  const leads = (node: Node) => node.raft.currentStatus().role === "leader";
  const [leader, follower, other] = nodes.toSorted((a, b) => Number(leads(b)) - Number(leads(a)));
  if (!leader || !follower || !other) throw new Error("expected three nodes");
  const count = () => cluster.settle(other.read.tally.get());
  return { cluster, leader, follower, other, count };
}

function add(node: Node, forward: "once" | "retry", name: CallIdentity = {}, input: object = {}) {
  const request = encodeCall({ path: "tally.add", input }, name);
  return node.runRequest(request, { forward }).then(({ result }) => result);
}

function errorOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => undefined,
    (error: unknown) => error,
  );
}

test.each([{}, { key: "k" }])(
  "a write %j counts once if the leader dies before responding, and isn't marked as replayed",
  async (name) => {
    const { cluster, leader, follower, count } = await started();
    await cluster.settle(add(follower, "retry"));
    cluster.losesResponses = true;
    const adding = add(follower, "retry", name);
    await cluster.clock.run(100);
    await leader.close();
    cluster.losesResponses = false;
    expect(await cluster.settle(adding)).toMatchObject({ value: { count: 2 }, replayed: false });
    expect(await count()).toBe(2);
  },
);

test("a client's own retry is marked as replayed, even if it arrives during a failover", async () => {
  const { cluster, leader, follower } = await started();
  await cluster.settle(add(follower, "retry", { key: "k" }));
  await leader.close();
  const retried = await cluster.settle(add(follower, "retry", { key: "k" }));
  expect(retried).toMatchObject({ value: { count: 1 }, replayed: true });
});

test("a resent write is marked as replayed if the leader dies before responding", async () => {
  const { cluster, leader, follower } = await started();
  await cluster.settle(add(follower, "retry", { key: "k" }));
  cluster.losesResponses = true;
  const resending = add(follower, "retry", { key: "k" });
  await cluster.clock.run(100);
  await leader.close();
  cluster.losesResponses = false;
  expect(await cluster.settle(resending)).toMatchObject({ value: { count: 1 }, replayed: true });
});

test("a full result cache only rejects keyed writes, on a follower as on the leader", async () => {
  const { cluster, leader, follower, count } = await started({
    stateLimits: { maxResultBytes: 100_000 },
  });
  await cluster.settle(add(leader, "retry", { key: "large" }, { resultBytes: 100_000 }));

  for (const node of [leader, follower]) {
    const keyed = add(node, "retry", { key: "k" }).catch((error: unknown) => error);
    expect(await cluster.settle(keyed)).toMatchObject({ code: "QUORATE_BUSY" });
    const plain = add(node, "retry", {}, { resultBytes: 40_000 });
    expect(await cluster.settle(plain)).toMatchObject({ type: "ok" });
  }

  // The follower's retries are still deduplicated.
  cluster.losesResponses = true;
  const adding = add(follower, "retry");
  await cluster.clock.run(100);
  await leader.close();
  cluster.losesResponses = false;
  expect(await cluster.settle(adding)).toMatchObject({ value: { count: 4 } });
  expect(await count()).toBe(4);
});

test.each(["once", "retry"] as const)("large results reach the client (%s)", async (forward) => {
  const { cluster, follower, other } = await started();
  const input = { resultBytes: 40_000 };
  const value = (count: number) => ({ count, padding: "x".repeat(40_000) });
  const results = [
    await cluster.settle(add(follower, forward, { key: "k" }, input)),
    await cluster.settle(add(other, forward, { key: "k" }, input)),
    await cluster.settle(add(follower, forward, {}, input)),
  ];
  expect(results).toMatchObject([
    { value: value(1), replayed: false },
    { value: value(1), replayed: true },
    { value: value(2), replayed: false },
  ]);
});

test("a write that a former leader hadn't started follows the leadership", async () => {
  const { cluster, leader, follower, count } = await started();
  const transferring = leader.raft.transferLeadership(follower.id);
  const adding = Promise.all([add(leader, "retry"), add(leader, "retry", { key: "k" })]);
  await cluster.settle(transferring);
  expect(await cluster.settle(adding)).toMatchObject([{ type: "ok" }, { type: "ok" }]);
  expect(await count()).toBe(2);
});

test("a read waits out an election, but only if it may be forwarded", async () => {
  const { cluster, leader, follower } = await started();
  await leader.close();
  const refused = errorOf(follower.runQuery(emptyQuery, { forward: false }));
  const reading = follower.runQuery(emptyQuery, { forward: true });
  expect(await cluster.settle(reading)).toMatchObject({ consistency: "linearizable" });
  expect(await refused).toMatchObject({ code: "QUORATE_NOT_LEADER" });
});

test("without a quorum, requests that were never sent fail with no effect", async () => {
  const { cluster, leader, follower, other } = await started();
  await Promise.all([leader.close(), other.close()]);
  await cluster.clock.run(2000);
  const requests = [
    add(follower, "retry"),
    add(follower, "once", { key: "k" }),
    follower.runQuery(emptyQuery, { forward: true }),
  ];
  const noLeader = { code: "QUORATE_NO_LEADER", outcome: "none" };
  const errors = await cluster.settle(Promise.all(requests.map(errorOf)));
  expect(errors).toMatchObject([noLeader, noLeader, noLeader]);
});

test("a client is told that the leader didn't respond, so that it can report a lost attempt", async () => {
  const { cluster, follower } = await started();
  cluster.losesResponses = true;
  const startMs = cluster.clock.now();
  const error = await cluster.settle(errorOf(add(follower, "once", { key: "k" })));
  expect(error).toMatchObject({ outcome: "unknown", retryable: true });
  expect(cluster.clock.now() - startMs).toBeLessThan(2600);
});

test.each([
  ["once", "QUORATE_BUSY"],
  ["retry", "QUORATE_BUSY"],
  ["retry", "QUORATE_STORAGE_FULL"],
] as const)("a follower (%s) passes on %s without retrying", async (forward, code) => {
  const { cluster, leader, follower } = await started();
  await cluster.settle(add(follower, "retry"));
  const overloaded = new QuorateError({ code, message: "overloaded", outcome: "none" });
  const submit = vi.spyOn(leader.machine.layer, "submit");
  submit.mockImplementation((submission) => submission.onFailure(overloaded));
  const error = await cluster.settle(errorOf(add(follower, forward, { key: "k" })));
  expect(error).toMatchObject({ code, outcome: "none" });
  expect(submit).toHaveBeenCalledTimes(1);
});

test("overload doesn't end a write whose first attempt may have taken effect", async () => {
  const { cluster, leader, follower, count } = await started();
  await cluster.settle(add(follower, "retry"));
  const busy = new QuorateError({ code: "QUORATE_BUSY", message: "busy" });
  vi.spyOn(leader.machine.layer, "submit")
    .mockImplementationOnce(() => {})
    .mockImplementationOnce((submission) => submission.onFailure(busy));
  expect(await cluster.settle(add(follower, "retry"))).toMatchObject({ type: "ok" });
  expect(await count()).toBe(2);
});

test.each(["once", "retry"] as const)("an oversized call isn't forwarded (%s)", async (forward) => {
  const { cluster, follower } = await started({ limits: { maxCommandBytes: 4096 } });
  const sending = vi.spyOn(cluster, "onSend");
  const error = await errorOf(add(follower, forward, { key: "k" }, { padding: "x".repeat(5000) }));
  expect(error).toMatchObject({ code: "QUORATE_TOO_LARGE", outcome: "none" });
  expect(sending).not.toHaveBeenCalled();
});

test("clients can't take the sessions that are reserved for nodes", async () => {
  const { cluster, follower } = await started({ stateLimits: { maxSessions: 4 } });
  const opening = encodeRequest({ type: "openSession" });
  const open = () => cluster.settle(follower.runRequest(opening, { forward: "once" }));
  const requestId = new CallerSession(unwrap((await open()).result)).next();
  for (let count = 0; count < 3; count += 1) await open();
  expect((await open()).result).toMatchObject({ code: "QUORATE_BUSY" });
  expect(await cluster.settle(add(follower, "once", { requestId }))).toMatchObject({ type: "ok" });
  expect(await cluster.settle(add(follower, "retry"))).toMatchObject({ type: "ok" });
});

test.each(["once", "retry"] as const)(
  "a flood of client writes (%s) is rejected at once, and can't delay the node's own calls",
  async (forward) => {
    const limits = { maxCommandBytes: 4096, maxUncommittedBytes: 64 * 1024 };
    const { cluster, follower, other } = await started({ limits });
    for (const node of [follower, other]) await cluster.settle(add(node, "retry"));
    let forwardedBytes = 0;
    cluster.onSend = (message) => {
      const isForClients =
        message.type === "callRequest" && message.data[0] === callTypes.forwardedForClients;
      if (isForClients) forwardedBytes += message.data.length;
    };
    const flood = Array.from({ length: 200 }, (_, at) => {
      const input = { padding: "x".repeat(2000) };
      return errorOf(add(at % 2 === 0 ? follower : other, forward, { key: `${at}` }, input));
    });
    const own = follower.call.tally.add({}).then((result) => ({ ...result, forwardedBytes }));
    const renewal = await cluster.settle(own);
    expect(renewal.count).toBeLessThan(12);
    expect(renewal.forwardedBytes).toBeLessThan(limits.maxUncommittedBytes);

    const errors = (await cluster.settle(Promise.all(flood))).filter((error) => error);
    expect(errors.length).toBeGreaterThan(100);
    expect(errors).toMatchObject(errors.map(() => ({ code: "QUORATE_BUSY", outcome: "none" })));
    expect(await cluster.settle(other.read.tally.get())).toBe(203 - errors.length);
  },
);

/** Starts a cluster whose leader takes `latencyMs` to accept each forwarded request. */
async function congested(latencyMs: number) {
  const limits = { maxCommandBytes: 16 * 1024, maxUncommittedBytes: 64 * 1024 };
  const nodes = await started({ limits });
  const { cluster, leader, follower } = nodes;
  await cluster.settle(add(follower, "retry"));
  const { layer } = leader.machine;
  const submit = layer.submit.bind(layer);
  const submitting = vi.spyOn(layer, "submit").mockImplementation((submission) => {
    cluster.clock.schedule(cluster.clock.now() + latencyMs, () => submit(submission));
  });
  const input = { padding: "x".repeat(8200) };
  const bulk = Array.from({ length: 8 }, () => errorOf(add(follower, "retry", {}, input)));
  await cluster.clock.run(10);
  return { ...nodes, submitting, bulk: Promise.all(bulk) };
}

test("a client's lock renewal doesn't wait behind bulk writes", async () => {
  const { cluster, follower, bulk } = await congested(300);
  const renewal = await cluster.settle(add(follower, "once", { key: "renewal" }));
  expect(renewal).toMatchObject({ value: { count: 3 } });
  await cluster.settle(bulk);
});

test("with a slow leader, writes are sent once or rejected, and never time out", async () => {
  const { cluster, bulk, submitting } = await congested(900);
  const busy = { code: "QUORATE_BUSY", outcome: "none" };
  const expected = [undefined, undefined, undefined, busy, busy, busy, busy, busy];
  expect(await cluster.settle(bulk)).toMatchObject(expected);
  expect(submitting).toHaveBeenCalledTimes(3);
});

test.each(["once", "retry"] as const)(
  "a departed client's write isn't sent (%s)",
  async (forward) => {
    const { cluster, follower, count } = await started();
    const request = encodeCall({ path: "tally.add", input: {} }, { key: "k" });
    const adding = follower.runRequest(request, { forward, hasLeft: () => true });
    const error = await cluster.settle(errorOf(adding));
    expect(error).toMatchObject({ code: "QUORATE_ABORTED", outcome: "none" });
    expect(await count()).toBe(0);
  },
);
