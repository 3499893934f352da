// A replicated state in a cluster: every member takes calls, and each call takes effect once, even
// if leaders fail and messages are lost.
import { memorySnapshotStore } from "@quorate/memory";
import { encodeAddress } from "@quorate/raft";
import { rejectionOf } from "@quorate/state";
import { encodeCall } from "@quorate/state/protocol";
import { rejectionOf as failureOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { Cluster, counters, hit, members, newState } from "./support/state-cluster.ts";

let cluster = new Cluster();

async function started(): Promise<Cluster> {
  cluster = new Cluster();
  for (const id of members) await cluster.start(id);
  for (const node of cluster.nodes.values()) await cluster.settle(node.ready());
  return cluster;
}

afterEach(async () => {
  for (const node of cluster.nodes.values()) await node.close();
});

test("every node takes calls and serves queries, whichever one leads", async () => {
  const { nodes } = await started();
  const results = [];
  for (const node of nodes.values()) {
    results.push(await cluster.settle(node.call.counters.add(hit)));
  }
  expect(results).toEqual([1, 2, 3]);
  for (const node of nodes.values()) {
    expect(await cluster.settle(node.read.counters.get("hits"))).toBe(3);
  }
});

test("only the leader accepts an encoded request, and returns its position", async () => {
  const { leader } = await started();
  const entry = encodeCall({ path: "counters.add", input: hit });
  const { index, term, result } = await cluster.settle(cluster.node(leader).runRequest(entry));
  expect(result).toEqual({ type: "ok", index, term, replayed: false, value: 1 });
  expect(term).toBe(cluster.node(leader).raft.currentStatus().term);
  const follower = cluster.node(members.find((id) => id !== leader) ?? "none");
  const rejected = { code: "QUORATE_NOT_LEADER", details: { leaderId: leader } };
  expect(await cluster.settle(failureOf(follower.runRequest(entry)))).toMatchObject(rejected);
  const unknown = cluster.node(leader).runRequest(encodeCall({ path: "counters.subtract" }));
  expect(await cluster.settle(unknown)).toMatchObject({
    result: { type: "rejected", code: "QUORATE_NOT_DEFINED", details: { reason: "command" } },
  });
});

test("the rejection of a command reaches its caller on another node with its facts", async () => {
  const { leader } = await started();
  const follower = cluster.node(members.find((id) => id !== leader) ?? "none");
  const error = await cluster.settle(
    failureOf(follower.call.counters.add({ name: "hits", by: -1 })),
  );
  expect(rejectionOf<typeof counters>(error)).toEqual({
    code: "NEGATIVE",
    details: { name: "hits" },
  });
});

test("calls take effect once when their responses get lost and another node leads", async () => {
  const { leader } = await started();
  const others = members.filter((id) => id !== leader);
  cluster.losesResponses = true;
  const calls = others.flatMap((id) =>
    Array.from({ length: 20 }, () => cluster.node(id).call.counters.add(hit)),
  );
  await cluster.clock.run(600);
  expect(
    await cluster.node(leader).read.counters.get("hits", { consistency: "stale" }),
    "all are committed",
  ).toBe(40);
  await cluster.node(leader).close();
  cluster.losesResponses = false;
  const results = await cluster.settle(Promise.all(calls));
  expect(results.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 40 }, (_, at) => at + 1));
});

test("a batch of a follower takes effect once when its response gets lost and another node leads", async () => {
  const { leader } = await started();
  const follower = cluster.node(members.find((id) => id !== leader) ?? "none");
  cluster.losesResponses = true;
  const batch = follower.batch((call) =>
    [1, -5, 1].map((by) => call.counters.add({ name: "hits", by })),
  );
  await cluster.clock.run(600);
  expect(
    await cluster.node(leader).read.counters.get("hits", { consistency: "stale" }),
    "it is committed",
  ).toBe(2);
  await cluster.node(leader).close();
  cluster.losesResponses = false;
  expect(await cluster.settle(batch)).toMatchObject([
    { value: 1 },
    { reason: { code: "NEGATIVE" } },
    { value: 2 },
  ]);
});

test("a call without a majority fails by its deadline, and reports the correct outcome", async () => {
  await started();
  for (const id of ["b", "c"]) await cluster.node(id).close();
  const begin = cluster.clock.now();
  const error = await cluster.settle(
    failureOf(cluster.node("a").call.counters.add(hit, { timeoutMs: 2000 })),
  );
  expect(error).toMatchObject({ retryable: true });
  expect(cluster.clock.now() - begin).toBeLessThan(2100);
});

test("a closed node ends its calls and does not become ready", async () => {
  await started();
  const node = cluster.node("a");
  const call = failureOf(node.call.counters.add(hit));
  await node.close();
  expect(await cluster.settle(call)).toMatchObject({ code: "QUORATE_CLOSED" });
  expect(await cluster.settle(failureOf(node.ready()))).toMatchObject({ code: "QUORATE_CLOSED" });
});

test("a call with an idempotency key is recognised when another node retries it", async () => {
  await started();
  const call = (id: string) =>
    cluster.settle(cluster.node(id).call.counters.add(hit, { idempotencyKey: "payment-1" }));
  expect([await call("a"), await call("b"), await call("c")]).toEqual([1, 1, 1]);
});

test("a watch on any node yields the present result, and the latest result after each change", async () => {
  await started();
  const watch = cluster.node("a").watch.counters.get("hits");
  const next = () => cluster.settle(watch.next());
  expect(await next()).toEqual({ done: false, value: undefined });
  await cluster.settle(cluster.node("b").call.counters.add(hit));
  expect(await next()).toEqual({ done: false, value: 1 });
  await cluster.node("a").close();
  expect(await next()).toEqual({ done: true, value: undefined });
});

test("a watch ends with its signal", async () => {
  await started();
  const ending = new AbortController();
  const watch = cluster.node("a").watch.counters.get("hits", { signal: ending.signal });
  await cluster.settle(watch.next());
  const next = watch.next();
  ending.abort();
  expect(await cluster.settle(next)).toEqual({ done: true, value: undefined });
});

test("a member joins a running cluster, and takes the addresses of the others from the log", async () => {
  const { leader } = await started();
  const given = {
    a: { peer: "a", http: "http://outdated.test" },
    b: "b",
    c: "c",
    d: { peer: "d", http: "http://d.test" },
  };
  const joining = await cluster.start("d", counters, { members: given });
  const changes = [{ type: "addLearner", id: "d", address: encodeAddress(given.d) }] as const;
  await cluster.settle(cluster.node(leader).raft.changeMembership(changes));
  await cluster.settle(joining.ready());
  expect(await cluster.settle(joining.call.counters.add(hit))).toBe(1);
  // Unlike a call, a read waits until the log has arrived.
  await cluster.settle(joining.read.counters.get(hit.name));
  expect(joining.addresses.of("a")).toEqual({ peer: "a" });
  expect(cluster.node("a").addresses.of("d")).toEqual(given.d);
});

test("a node opens a snapshot that contains every committed write", async () => {
  const store = memorySnapshotStore();
  cluster = new Cluster();
  const node = await cluster.start("a", counters, { members: { a: "a" }, snapshots: { store } });
  await cluster.settle(node.call.counters.add(hit));
  const taken = await cluster.settle(node.takeSnapshot());
  const source = await cluster.settle(node.openSnapshot());
  expect(source?.snapshot).toEqual(taken);
  const copy = newState({ counters });
  if (source !== undefined) await copy.restore(source.chunks(), source.snapshot);
  expect(copy.query({ path: "counters.get", input: "hits" })).toBe(1);
  expect(copy.stateHash()).toBe(node.machine.stateHash());
});

/** Returns a follower whose `ready` waits for a session, while the responses get lost. */
async function waitingForSession() {
  cluster = new Cluster();
  cluster.losesResponses = true;
  const node = await cluster.start("c", counters, { raft: { electionTimeoutMs: [9000, 9900] } });
  const ready = node.ready();
  await cluster.clock.run(3000);
  for (const id of ["a", "b"]) await cluster.start(id);
  await cluster.clock.run(2500);
  return { node, ready };
}

test("a node that has long waited for a leader is ready soon after lost responses", async () => {
  const { ready } = await waitingForSession();
  cluster.losesResponses = false;
  const isReady = ready.then(() => true);
  await cluster.clock.run(3000);
  expect(await Promise.race([isReady, Promise.resolve(false)])).toBe(true);
});

test("calls that wait for the same session end by their own deadline and signal", async () => {
  const { node, ready } = await waitingForSession();
  const controller = new AbortController();
  const errors: unknown[] = [];
  for (const options of [{ signal: controller.signal }, { timeoutMs: 50 }]) {
    node.call.counters.add(hit, options).catch((error: unknown) => errors.push(error));
  }
  controller.abort();
  await cluster.clock.run(0);
  await cluster.clock.run(50);
  expect(errors).toMatchObject([
    { code: "QUORATE_ABORTED", outcome: "none" },
    { code: "QUORATE_NO_LEADER", outcome: "none" },
  ]);
  cluster.losesResponses = false;
  await cluster.settle(ready);
});

test("a node does nothing while its transport waits for the port", async () => {
  const waiting = new Cluster();
  const transport = waiting.network.transport("a");
  transport.start = async (receiver) => {
    receiver.onEvent({
      type: "incident",
      code: "QUORATE_ADDRESS_IN_USE",
      detail: "in use",
    });
    await waiting.clock.run(30_000);
    throw new Error("still in use");
  };
  const types: string[] = [];
  const starting = waiting.start("a", counters, {
    members: { a: "a" },
    transport,
    onEvent: ({ type }) => void types.push(type),
  });
  await expect(starting).rejects.toThrow("still in use");
  expect(types).toEqual(["incident"]);
});
