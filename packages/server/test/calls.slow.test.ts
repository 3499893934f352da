// Calls and queries of clients over TCP and HTTP, while members fail.
import { QuorateError } from "@quorate/contracts";
import { rejectionOf } from "@quorate/state";
import { afterEach, describe, expect, test, vi } from "vitest";
import { Cluster, hit, longNames, type Shop, type Wire } from "./support/cluster.ts";

let cluster: Cluster;
afterEach(() => cluster.close());

const failureOf = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => undefined,
    (error) => error,
  );
const wires: readonly Wire[] = ["tcp", "http"];

describe.each(wires)("over %s", (wire) => {
  test("a client calls and reads, whichever node it asks first", async () => {
    cluster = await Cluster.start();
    const counts = [];
    for (const id of ["a", "b", "c"]) {
      const client = cluster.connect(wire, [id]);
      counts.push(await cluster.settle(client.call.counters.add(hit)));
      expect(await cluster.settle(client.read.counters.get("hits"))).toBe(counts.length);
    }
    expect(counts).toEqual([1, 2, 3]);
  });

  test("calls have the input of their beginning, even if the caller changes it", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    const input = { name: "hits", by: 1 };
    const calls = [
      client.call.counters.add(input),
      client.batch((call) => [call.counters.add(input)]),
    ];
    input.by = 100;
    await cluster.settle(Promise.all(calls));
    expect(await cluster.settle(client.read.counters.get("hits"))).toBe(2);
  });

  test("a rejection reaches the caller with its code and details", async () => {
    cluster = await Cluster.start();
    const call = cluster.connect(wire).call.counters.add({ name: "hits", by: -1 });
    const rejected = rejectionOf<Shop>(await cluster.settle(failureOf(call)));
    expect(rejected).toEqual({ code: "NEGATIVE", details: { name: "hits" } });
  });

  test("calls take effect once when the leader ends in the middle of them", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    await cluster.settle(client.call.counters.add(hit));
    const calls = Array.from({ length: 50 }, () => client.call.counters.add(hit));
    const stopped = cluster.kill(cluster.leader);
    const counts = await cluster.settle(Promise.all(calls));
    await stopped;
    expect(counts.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 50 }, (_, at) => at + 2));
    expect(await cluster.settle(client.read.counters.get("hits"))).toBe(51);
  });

  test("batches take effect once and without a gap when the leader ends in the middle of them", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    await cluster.settle(client.call.counters.add(hit));
    const twice = () => client.batch((call) => [call.counters.add(hit), call.counters.add(hit)]);
    const batches = Array.from({ length: 20 }, twice);
    const stopped = cluster.kill(cluster.leader);
    const results = await cluster.settle(Promise.all(batches));
    await stopped;
    const pairs = batches.map((_, at) =>
      [2, 3].map((first) => ({ status: "fulfilled", value: first + 2 * at })),
    );
    expect(results).toEqual(expect.arrayContaining(pairs));
    expect(await cluster.settle(client.read.counters.get("hits"))).toBe(41);
  });

  test("calls go on at another node soon after the leader was suspended, and take effect once", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    await cluster.settle(client.call.counters.add(hit));
    cluster.suspend(cluster.leader);
    const startMs = cluster.clock.now();
    const calls = Array.from({ length: 50 }, () => client.call.counters.add(hit));
    const counts = await cluster.settle(Promise.all(calls));
    expect(counts.toSorted((a, b) => a - b)).toEqual(Array.from({ length: 50 }, (_, at) => at + 2));
    // An election takes up to 300 ms unless the vote is split.
    expect(cluster.clock.now() - startMs).toBeLessThan(700);
  });

  test("a call with an idempotency key takes effect once, whichever client sends it", async () => {
    cluster = await Cluster.start();
    const counts = [];
    for (const client of [cluster.connect(wire), cluster.connect(wire)]) {
      counts.push(
        await cluster.settle(client.call.counters.add(hit, { idempotencyKey: "payment-1" })),
      );
    }
    expect(counts).toEqual([1, 1]);
  });

  test("a stale read at any node includes the client's own calls with minIndex", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    await cluster.settle(client.call.counters.add(hit));
    const read = () =>
      client.read.counters.get("hits", { consistency: "stale", minIndex: client.lastIndex });
    expect(await cluster.settle(Promise.all([read(), read(), read()]))).toEqual([1, 1, 1]);
  });

  test("without a majority, a call ends in time with an outcome that is true", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire, undefined, { timeoutMs: 2000 });
    await cluster.settle(client.call.counters.add(hit));
    for (const id of cluster.followers) cluster.suspend(id);
    const startMs = cluster.clock.now();
    const rejection = failureOf(client.call.counters.add(hit));
    // `settle` may go on to the next timer before it returns.
    const tookMs = rejection.then(() => cluster.clock.now() - startMs);
    expect(await cluster.settle(rejection)).toMatchObject({
      code: "QUORATE_PROPOSAL_TIMEOUT",
      outcome: "unknown",
      retryable: true,
    });
    expect(await tookMs).toBeLessThan(2100);
    // By now the leader has stepped down, so it rejects further calls.
    await cluster.clock.run(1000);
    const next = await cluster.settle(failureOf(client.read.counters.get("hits")));
    expect(next).toMatchObject({ code: "QUORATE_NO_LEADER", outcome: "none" });
  });

  test("leadership moves to the node that is named, and the status shows it", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    const [next = "none"] = cluster.followers;
    expect(await cluster.settle(client.transferLeadership(next))).toMatchObject({ leaderId: next });
    await cluster.settle(client.call.counters.add(hit));
    const status = await cluster.settle(client.status(`${wire}://${next}:1`));
    expect(status).toMatchObject({ cluster: "counting", id: next, role: "leader", leader: next });
    expect(status.members.map(({ id, voter }) => [id, voter])).toEqual([
      ["a", true],
      ["b", true],
      ["c", true],
    ]);
    const rejected = await cluster.settle(failureOf(client.transferLeadership("x")));
    expect(rejected).toMatchObject({ code: "QUORATE_TRANSFER_REJECTED" });
  });

  test("a client that can only reach a follower can transfer leadership", async () => {
    cluster = await Cluster.start();
    const [follower = "none", next = "none"] = cluster.followers;
    cluster.route = () => follower;
    const client = cluster.connect(wire, [follower]);
    expect(await cluster.settle(client.transferLeadership(next))).toMatchObject({ leaderId: next });
  });

  test("an aborted call and those of a closed client reject at once", async () => {
    cluster = await Cluster.start();
    const client = cluster.connect(wire);
    await cluster.settle(client.call.counters.add(hit));
    cluster.suspend(cluster.leader);
    const stopping = new AbortController();
    const aborted = failureOf(client.call.counters.add(hit, { signal: stopping.signal }));
    const closed = failureOf(client.call.counters.add(hit));
    stopping.abort("too slow");
    expect(await aborted).toMatchObject({
      code: "QUORATE_ABORTED",
      outcome: "unknown",
      cause: "too slow",
    });
    await client.close();
    expect(await closed).toMatchObject({ code: "QUORATE_CLOSED", outcome: "unknown" });
    expect(await failureOf(client.call.counters.add(hit))).toMatchObject({
      code: "QUORATE_CLOSED",
      outcome: "none",
    });
  });

  test("names that the state does not have, and options of a wrong type, are rejected with the remedy", async () => {
    cluster = await Cluster.start();
    // TypeScript rejects both calls, but JavaScript does not.
    const { call, read } = cluster.connect(wire) as unknown as Record<
      "call" | "read",
      Record<string, Record<string, Function>>
    >;
    const subtract = cluster.settle(failureOf(call["counters"]?.["subtract"]?.(hit)));
    expect(await subtract).toMatchObject({
      code: "QUORATE_NOT_DEFINED",
      details: { reason: "command" },
      message: expect.stringContaining("counters.add"),
    });
    const options = { consistency: "eventual" };
    expect(await failureOf(read["counters"]?.["get"]?.("hits", options))).toMatchObject({
      code: "QUORATE_ARGUMENT_INVALID",
    });
  });
});

test("200 ms after a node was suspended, the next one is asked", async () => {
  cluster = await Cluster.start();
  const { leader, followers } = cluster;
  const client = cluster.connect("tcp", [leader, ...followers]);
  await cluster.settle(client.call.counters.add(hit));
  cluster.suspend(leader);
  const call = client.call.counters.add(hit);
  await cluster.clock.run(190);
  expect(cluster.connections.map(({ member }) => member)).toEqual([leader]);
  await cluster.clock.run(40);
  // Whether the last member is asked too depends on the moment at which the election ends.
  const asked = cluster.connections.map(({ member }) => member);
  expect(asked.slice(0, 2)).toEqual([leader, followers[0]]);
  expect(await cluster.settle(call)).toBe(2);
});

test("a large call waits longer before it is sent to another node too", async () => {
  cluster = await Cluster.start();
  const { leader, followers } = cluster;
  const client = cluster.connect("tcp", [leader, ...followers]);
  await cluster.settle(client.call.counters.add(hit));
  cluster.suspend(leader);
  const batch = client.batch((call) => longNames(52).map((each) => call.counters.add(each)));
  await cluster.clock.run(390);
  expect(cluster.connections.map(({ member }) => member)).toEqual([leader]);
  expect(await cluster.settle(batch)).toHaveLength(52);
});

test("of many calls to a suspended leader, only a few search for the next one", async () => {
  cluster = await Cluster.start();
  const { leader } = cluster;
  const client = cluster.connect("tcp", [leader, ...cluster.followers]);
  await cluster.settle(client.call.counters.add(hit));
  const searches = cluster.followers.map((id) => vi.spyOn(cluster.member(id).node, "runRequest"));
  cluster.suspend(leader);
  const counts = await cluster.settle(
    Promise.all(Array.from({ length: 1000 }, () => client.call.counters.add(hit))),
  );
  expect(new Set(counts).size).toBe(1000);
  const [least = 0, most = 0] = searches
    .map(({ mock }) => mock.calls.length)
    .toSorted((a, b) => a - b);
  expect(least).toBeLessThan(100);
  expect(most).toBeLessThan(1200);
});

test("a leader that has too much to do is asked again after a pause, and others are not", async () => {
  cluster = await Cluster.start();
  const client = cluster.connect("tcp", [cluster.leader, ...cluster.followers], {
    timeoutMs: 1000,
  });
  await cluster.settle(client.call.counters.add(hit));
  const busy = new QuorateError({
    code: "QUORATE_BUSY",
    message: "too much",
    hint: "wait",
    retryable: true,
  });
  const proposals = vi
    .spyOn(cluster.member(cluster.leader).node, "runRequest")
    .mockRejectedValueOnce(busy);
  expect(await cluster.settle(client.call.counters.add(hit))).toBe(2);
  expect(proposals).toHaveBeenCalledTimes(2);
  proposals.mockRejectedValue(busy);
  expect(await cluster.settle(failureOf(client.call.counters.add(hit)))).toMatchObject({
    code: "QUORATE_BUSY",
  });
  expect(new Set(cluster.connections.map(({ member }) => member)).size).toBe(1);
});

test("a transfer to a node that does not take over ends with that, and is not retried", async () => {
  cluster = await Cluster.start();
  const client = cluster.connect("tcp");
  const [next = ""] = cluster.followers;
  cluster.suspend(next);
  const transfers = vi.spyOn(cluster.member(cluster.leader).node.raft, "transferLeadership");
  const error = await cluster.settle(failureOf(client.transferLeadership(next)));
  expect(error).toMatchObject({ code: "QUORATE_TRANSFER_ABORTED" });
  expect(transfers).toHaveBeenCalledTimes(1);
});

test("a client has at most 10,000 commands in flight", async () => {
  cluster = await Cluster.start();
  const client = cluster.connect("tcp");
  await cluster.settle(client.call.counters.add(hit));
  cluster.suspend(cluster.leader);
  const calls = Array.from({ length: 10_001 }, () => failureOf(client.call.counters.add(hit)));
  expect(await calls.at(-1)).toMatchObject({ code: "QUORATE_BUSY", outcome: "none" });
  await client.close();
  expect(await calls[0]).toMatchObject({ code: "QUORATE_CLOSED" });
});

test("all calls of a turn leave in one frame, and their responses come back in few", async () => {
  cluster = await Cluster.start();
  const client = cluster.connect("tcp", [cluster.leader]);
  await cluster.settle(client.call.counters.add(hit));
  const [connection] = cluster.connections;
  const [sent = 0, received = 0] = [
    connection?.client.writes.length,
    connection?.server.writes.length,
  ];
  await cluster.settle(
    Promise.all(Array.from({ length: 200 }, () => client.call.counters.add(hit))),
  );
  expect((connection?.client.writes.length ?? 0) - sent).toBe(1);
  expect((connection?.server.writes.length ?? 0) - received).toBeLessThan(4);
});

test("a client whose session has ended goes on in a new one, also at a new leader", async () => {
  cluster = await Cluster.start();
  const client = cluster.connect("tcp");
  await cluster.settle(client.call.counters.add(hit));
  await cluster.settle(cluster.member(cluster.leader).node.raft.transferLeadership());
  const { sessionTimeoutMs } = cluster.member("a").node.machine.limits;
  await cluster.clock.run(sessionTimeoutMs + 5000);
  await cluster.settle(cluster.member("a").node.call.counters.add(hit));
  expect(cluster.member(cluster.leader).node.machine.size().sessions).toBe(1);
  const input = { ...hit };
  const call = client.call.counters.add(input);
  input.by = 100;
  expect(await cluster.settle(call)).toBe(3);
});

test("the servers keep no result and no session of a client that is idle, and then closed", async () => {
  cluster = await Cluster.start();
  const { machine } = cluster.member(cluster.leader).node;
  const before = machine.size();
  const client = cluster.connect("tcp");
  await cluster.settle(client.call.counters.add(hit));
  expect(machine.size().resultBytes).toBeGreaterThan(before.resultBytes);
  await cluster.clock.run(1500);
  expect(machine.size().resultBytes).toBe(before.resultBytes);
  await client.close();
  await cluster.clock.run(100);
  expect(machine.size().sessions).toBe(before.sessions);
});
