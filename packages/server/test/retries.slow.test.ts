// How a client names and retries its commands, and which outcome it reports.

import type { StateClient } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import { type CallRequest, decodeRequest, rejectedWith } from "@quorate/state/protocol";
import { afterEach, describe, expect, test, vi } from "vitest";
import { Cluster, hit, type Shop, type Wire } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

type RunRequest = ReturnType<Cluster["member"]>["node"]["runRequest"];

const wires: readonly Wire[] = ["tcp", "http"];
const place = { index: 1, term: 1 };

/** Returns a client that has made one call, and asks only the leader. */
async function warmClient(wire: Wire): Promise<StateClient<Shop>> {
  const client = cluster.connect(wire, [cluster.leader]);
  await cluster.settle(client.call.counters.add(hit));
  return client;
}

/** Lets `script` respond to the next calls at a member, one each. Returns all calls that arrive. */
function intercept(id: string, ...script: ((run: () => ReturnType<RunRequest>) => unknown)[]) {
  const { node } = cluster.member(id);
  const runRequest = node.runRequest.bind(node);
  const calls: CallRequest[] = [];
  vi.spyOn(node, "runRequest").mockImplementation(async (bytes) => {
    const request = decodeRequest(bytes);
    if (request.type !== "call") return runRequest(bytes);
    calls.push(request);
    const step = script.shift() ?? ((run) => run());
    return step(() => runRequest(bytes)) as ReturnType<RunRequest>;
  });
  return calls;
}

function reject(fullCode: string) {
  const [code = "", reason] = fullCode.split("/");
  const details = reason === undefined ? {} : { reason };
  return () => ({
    ...place,
    result: { ...rejectedWith(code, "rejected", details), ...place, replayed: false },
  });
}

/** The call takes effect, but the leader reports an unknown outcome. */
async function runAndTimeOut(run: () => Promise<unknown>): Promise<never> {
  await run();
  throw new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "no commit in time" });
}

function errorOf(call: Promise<unknown>): Promise<unknown> {
  return cluster.settle(call.catch((error: unknown) => error));
}

function namesOf(calls: readonly CallRequest[]): ReadonlySet<unknown> {
  return new Set(calls.map(({ requestId, key }) => requestId?.sequence ?? key));
}

describe.each(wires)("over %s", (wire) => {
  test("an attempt after a silent one is marked as a retry", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    await cluster.settle(client.call.counters.add(hit));
    const arrivals = cluster.followers.map((id) => intercept(id));
    cluster.suspend(cluster.leader);
    expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
    expect(new Set(arrivals.flat().map(({ isRetry }) => isRetry))).toEqual(new Set([true]));
  });

  test("an attempt is marked after an undecided one, but not after a rejected one", async () => {
    cluster = await Cluster.start();
    const client = await warmClient(wire);
    const calls = intercept(cluster.leader, reject("QUORATE_BUSY"), runAndTimeOut);
    expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
    expect(calls.map(({ isRetry }) => isRetry)).toEqual([false, false, true]);
    expect(namesOf(calls).size).toBe(1);
  });

  test("a retry that is delayed until its key is deleted does not run again", async () => {
    cluster = await Cluster.start({}, { keyWindowMs: 1000 });
    const keyed = { idempotencyKey: "order" };
    const client = cluster.connect(wire, [cluster.leader]);
    await cluster.settle(client.call.counters.add(hit, keyed));
    const delay = Promise.withResolvers<void>();
    intercept(cluster.leader, (run) => delay.promise.then(run));
    cluster.clock.schedule(cluster.clock.now() + 2600, delay.resolve);
    const error = await errorOf(client.call.counters.add(hit, keyed));
    expect(error).toMatchObject({ code: "QUORATE_RESULT_DISCARDED", outcome: "unknown" });
    // This client does not know the time of the cluster yet.
    const fresh = cluster.connect(wire);
    expect(await cluster.settle(fresh.call.counters.add(hit, { idempotencyKey: "new" }))).toBe(2);
  });

  test("a response that cannot be read leaves the outcome unknown, and runs nothing twice", async () => {
    cluster = await Cluster.start();
    const client = await warmClient(wire);
    intercept(cluster.leader, async (run) => ({ result: { ...(await run()).result, index: -1 } }));
    const calls = Promise.all([client.call.counters.add(hit), client.call.counters.add(hit)]);
    expect(await errorOf(calls)).toMatchObject({ outcome: "unknown" });
  });

  test("a call that the leader's release lacks is retried under new names", async () => {
    cluster = await Cluster.start();
    const client = await warmClient(wire);
    const rejections = ["QUORATE_NOT_DEFINED/command", "QUORATE_RELEASE_OUTDATED"].map(reject);
    const calls = intercept(cluster.leader, ...rejections);
    expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
    expect(namesOf(calls).size).toBe(3);
  });

  test("a command that stays unknown ends before its timeout, without an effect", async () => {
    cluster = await Cluster.start();
    const client = await warmClient(wire);
    const startMs = cluster.clock.now();
    const unknown = () => [{ path: "counters.subtract" }] as never;
    expect(await errorOf(client.batch(unknown, { timeoutMs: 3000 }))).toMatchObject({
      code: "QUORATE_NOT_DEFINED",
      details: { reason: "command" },
      outcome: "none",
    });
    expect(cluster.clock.now() - startMs).toBeGreaterThan(2000);
  });

  test.each(["QUORATE_BUSY", "QUORATE_BUSY/sessionWindow"])(
    "%s says nothing about an earlier attempt",
    async (code) => {
      cluster = await Cluster.start();
      const client = await warmClient(wire);
      intercept(cluster.leader, runAndTimeOut, ...Array.from({ length: 99 }, () => reject(code)));
      const call = client.call.counters.add(hit, { timeoutMs: 1000 });
      expect(await errorOf(call)).toMatchObject({ outcome: "unknown" });
    },
  );
});

test("a connection that breaks during a call makes the next attempt a retry", async () => {
  cluster = await Cluster.start();
  const client = await warmClient("tcp");
  const calls = intercept(cluster.leader, (run) => {
    cluster.connections.at(-1)?.cut("reset");
    return run();
  });
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
  expect(calls.map(({ isRetry }) => isRetry)).toEqual([false, true]);
});

test("a retry takes effect although its leader hands over between its start and its run", async () => {
  cluster = await Cluster.start();
  const client = await warmClient("tcp");
  const { raft } = cluster.member(cluster.leader).node;
  const lose = () => {
    cluster.connections.at(-1)?.cut("reset");
    return new Promise(() => {});
  };
  const calls = intercept(cluster.leader, lose, lose, (run) => {
    const running = run();
    cluster.clock.defer(() => void raft.transferLeadership());
    return running;
  });
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
  expect(calls[2]).toMatchObject({ isRetry: true });
  expect(cluster.leader).not.toBe(raft.currentStatus().id);
});

test("with a session, an unknown command gets a new number and keeps the caller's key", async () => {
  cluster = await Cluster.start();
  const client = await warmClient("tcp");
  const calls = intercept(cluster.leader, reject("QUORATE_NOT_DEFINED/command"));
  await cluster.settle(client.call.counters.add(hit, { idempotencyKey: "k" }));
  expect(calls).toMatchObject([2, 3].map((sequence) => ({ key: "k", requestId: { sequence } })));
});

test("without a session, an unknown command with the caller's key is not retried", async () => {
  cluster = await Cluster.start();
  const client = await warmClient("http");
  const calls = intercept(cluster.leader, reject("QUORATE_NOT_DEFINED/command"));
  const call = client.call.counters.add(hit, { idempotencyKey: "k" });
  expect(await errorOf(call)).toMatchObject({
    code: "QUORATE_NOT_DEFINED",
    details: { reason: "command" },
  });
  expect(calls).toHaveLength(1);
});

test("a first attempt in an ended session is retried in a new session", async () => {
  cluster = await Cluster.start();
  const client = await warmClient("tcp");
  const calls = intercept(cluster.leader, reject("QUORATE_SESSION_UNKNOWN"));
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
  expect(new Set(calls.map(({ requestId }) => requestId?.secret)).size).toBe(2);
});

test("a retried call in an ended session has an unknown outcome", async () => {
  cluster = await Cluster.start();
  const client = await warmClient("tcp");
  intercept(cluster.leader, runAndTimeOut, reject("QUORATE_SESSION_UNKNOWN"));
  expect(await errorOf(client.call.counters.add(hit))).toMatchObject({
    code: "QUORATE_SESSION_UNKNOWN",
    outcome: "unknown",
  });
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(3);
});

describe("when the window of its key has passed", () => {
  const busyForLong = Array.from({ length: 12 }, () => reject("QUORATE_BUSY"));

  test("a call with a session still takes effect once", async () => {
    cluster = await Cluster.start({}, { keyWindowMs: 500 });
    const client = await warmClient("tcp");
    intercept(cluster.leader, runAndTimeOut, ...busyForLong);
    const startMs = cluster.clock.now();
    expect(await cluster.settle(client.call.counters.add(hit, { idempotencyKey: "k" }))).toBe(2);
    expect(cluster.clock.now() - startMs).toBeGreaterThan(2000);
  });

  test.each([{}, { idempotencyKey: "k" }])(
    "a call without a session has stopped retrying: %j",
    async (options) => {
      cluster = await Cluster.start({}, { keyWindowMs: 500 });
      const client = await warmClient("http");
      intercept(cluster.leader, runAndTimeOut, ...busyForLong);
      const call = client.call.counters.add(hit, options);
      expect(await errorOf(call)).toMatchObject({ outcome: "unknown" });
      expect(await cluster.settle(client.read.counters.get("hits"))).toBe(2);
    },
  );
});

test("calls of a session that were rejected acknowledge the results in their way", async () => {
  cluster = await Cluster.start({}, { maxResultBytes: 1000 });
  const client = await warmClient("tcp");
  const calls = Array.from({ length: 10 }, () => client.call.counters.add(hit));
  expect(new Set(await cluster.settle(Promise.all(calls))).size).toBe(10);
});
