// A node behaves the same whether or not its Raft is behind a port.

import { QuorateError } from "@quorate/contracts";
import { decodeError, encodeError } from "@quorate/contracts/internal";
import { memoryArchive, memoryLogStorage } from "@quorate/memory";
import { healthOf, metricsOf } from "@quorate/raft";
import { expect, test, vi } from "vitest";
import { ReplicatedState } from "../../src/state/replicated-state.ts";
import { counters, hit, members } from "../support/state-cluster.ts";
import { ThreadedCluster } from "../support/threads.ts";

const getHits = { path: "counters.get", input: "hits" };

test("every node takes calls, and reads them at every level", async () => {
  const cluster = await ThreadedCluster.start();
  for (const id of members) await cluster.settle(cluster.node(id).call.counters.add(hit));
  for (const consistency of ["linearizable", "lease", "stale"] as const) {
    const reads = members.map((id) => cluster.node(id).read.counters.get("hits", { consistency }));
    expect(await cluster.settle(Promise.all(reads))).toEqual([3, 3, 3]);
  }
  const leased = cluster.node(cluster.leader).raft.query(getHits, { consistency: "lease" });
  expect(await cluster.settle(leased)).toMatchObject({ result: 3, consistency: "lease" });
});

test("a stale read needs no worker, and sees the node's own write", async () => {
  const cluster = await ThreadedCluster.start();
  const node = cluster.node(cluster.leader);
  const reading = node.call.counters.add(hit).then(() => {
    cluster.thread(node.id).worker.block();
    return node.read.counters.get("hits", { consistency: "stale" });
  });
  expect(await cluster.settle(reading)).toBe(1);
});

test("a read waits for its index", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, follower] = cluster.roles;
  const minIndex = cluster.node(leader).raft.currentStatus().lastIndex + 1;
  const reading = cluster.node(follower).raft.query(getHits, { consistency: "stale", minIndex });
  await cluster.clock.run(50);
  await cluster.settle(cluster.node(leader).call.counters.add(hit));
  expect(await cluster.settle(reading)).toMatchObject({ result: 1, index: minIndex });
});

test("an aborted read ends in the worker too", async () => {
  const cluster = await ThreadedCluster.start();
  const { raft, monitor } = cluster.node(cluster.leader);
  const abort = new AbortController();
  const options = { minIndex: 1000, timeoutMs: Infinity, signal: abort.signal };
  const reading = raft.query(getHits, options);
  await cluster.clock.run(200);
  expect(monitor.queues().reads).toBe(1);
  abort.abort("enough");
  await expect(reading).rejects.toMatchObject({ code: "QUORATE_ABORTED", cause: "enough" });
  await cluster.clock.run(200);
  expect(monitor.queues().reads).toBe(0);
});

test("the reads of one turn share one batch in each direction", async () => {
  const cluster = await ThreadedCluster.start();
  const { batches } = cluster.thread(cluster.leader);
  const node = cluster.node(cluster.leader);
  batches.length = 0;
  await cluster.settle(Promise.all(Array.from({ length: 50 }, () => node.read.counters.get("a"))));
  const carrying = (type: string) => batches.filter((batch) => batch.some(([is]) => is === type));
  expect([carrying("call").length, carrying("result").length]).toEqual([1, 1]);
});

test("a watch of a follower yields each change", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, follower] = cluster.roles;
  const watch = cluster.node(follower).watch.counters.get("hits")[Symbol.asyncIterator]();
  expect((await cluster.settle(watch.next())).value).toBeUndefined();
  await cluster.settle(cluster.node(leader).call.counters.add(hit));
  expect((await cluster.settle(watch.next())).value).toBe(1);
});

test("calls during transfers of leadership take effect once", async () => {
  const cluster = await ThreadedCluster.start();
  const calls = [];
  for (let round = 0; round < 6; round += 1) {
    const [leader, to] = cluster.roles;
    calls.push(...members.map((id) => cluster.node(id).call.counters.add(hit)));
    const { raft } = cluster.node(leader);
    const { term } = await cluster.settle(raft.transferLeadership(to));
    expect(raft.currentStatus()).toMatchObject({ term, leaderId: to });
  }
  const results = await cluster.settle(Promise.all(calls));
  expect(results.toSorted((a, b) => a - b)).toEqual(Array.from(calls, (_, count) => count + 1));
});

test("a change of membership shows in the status, the events and the explanation", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, id] = cluster.roles;
  const { raft } = cluster.node(leader);
  const events = raft.events();
  await cluster.settle(raft.changeMembership([{ type: "demote", id }]));
  expect(raft.currentStatus().configuration.learners).toEqual([id]);
  expect(raft.explain()).toContain(`"${leader}" is the leader`);
  await cluster.settle(raft.close());
  const types = [];
  for await (const { type } of events) types.push(type);
  expect(types).toContain("configurationChanged");
});

test("the rejection of a follower keeps its code, hint and details", async () => {
  const cluster = await ThreadedCluster.start();
  const [leaderId, follower] = cluster.roles;
  const rejection = cluster.settle(cluster.node(follower).raft.propose(Uint8Array.of(0)));
  await expect(rejection).rejects.toBeInstanceOf(QuorateError);
  await expect(rejection).rejects.toMatchObject({
    code: "QUORATE_NOT_LEADER",
    hint: expect.stringContaining(`"${leaderId}"`),
    retryable: true,
    details: { leaderId },
  });
});

test("a follower forwards a transfer", async () => {
  const cluster = await ThreadedCluster.start();
  const [, follower, other] = cluster.roles;
  await cluster.settle(cluster.node(follower).raft.transferLeadership(other, { forward: true }));
  expect(cluster.leader).toBe(other);
});

test("a learner becomes ready, and takes the vote of a leader that closes", async () => {
  const options = { voters: 3, closeTimeoutMs: 10_000 };
  const cluster = await ThreadedCluster.start(options);
  const listed = { a: "a", b: "b", c: "c", d: "d" };
  const learner = await cluster.start("d", undefined, { ...options, members: listed });
  await cluster.settle(learner.ready());
  const [leaderId, ...followers] = cluster.roles;
  const startMs = cluster.clock.now();
  await cluster.settle(cluster.node(leaderId).close());
  expect(cluster.clock.now() - startMs).toBeLessThan(500);
  const { configuration } = learner.raft.currentStatus();
  expect(configuration).toMatchObject({ voters: [...followers, "d"], learners: [] });
});

test("an error keeps its outcome and its causes, and loses what a port rejects", () => {
  const cause = Object.assign(new RangeError("full"), { code: "ENOSPC", retry: () => {} });
  const error = new QuorateError({
    code: "QUORATE_CLOSED",
    message: "m",
    outcome: "unknown",
    cause,
  });
  const copy = decodeError(
    structuredClone(encodeError(Object.assign(error, { suppressed: [cause] }))),
  );
  const copiedCause = { name: "RangeError", code: "ENOSPC", stack: cause.stack };
  expect(copy).toMatchObject({ outcome: "unknown", cause: copiedCause, suppressed: [copiedCause] });
});

test("health, metrics and the history show what the worker has measured", async () => {
  const cluster = await ThreadedCluster.start();
  const node = cluster.node(cluster.leader);
  await cluster.settle(node.call.counters.add(hit));
  await cluster.clock.run(3000);
  expect(healthOf(node)).toMatchObject({ conditions: [], tolerates: 1 });
  expect(node.monitor.lastElection?.asked).toHaveLength(2);
  const countOf = (name: string) =>
    metricsOf(node)
      .find((metric) => metric.name === name)
      ?.values.at(-1)?.value;
  expect(countOf("quorate_fsync_duration_seconds")).toBeGreaterThan(0);
  expect(countOf("quorate_peer_round_trip_seconds")).toBeGreaterThan(0);
  expect(countOf("quorate_batch_bytes")).toBeGreaterThan(0);
  expect(countOf("quorate_queue_length")).toBe(0);
});

test("a snapshot crosses the ports in chunks, and brings an empty node up to date", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, follower] = cluster.roles;
  const names = Array.from({ length: 2000 }, (_, number) => `${number}`.padEnd(500, "x"));
  const node = cluster.node(leader);
  await cluster.settle(Promise.all(names.map((name) => node.call.counters.add({ name, by: 1 }))));
  await cluster.settle(cluster.node(follower).close());
  cluster.loseDisk(follower);
  const snapshot = await cluster.settle(node.takeSnapshot());
  const empty = await cluster.start(follower);
  await cluster.settle(empty.ready());
  expect(empty.machine.stateHash()).toBe(node.machine.stateHash());
  const chunks = cluster
    .thread(follower)
    .batches.flat()
    .flatMap(([, , result]) => (result instanceof Uint8Array ? [result.buffer.byteLength] : []));
  expect(snapshot?.sizeBytes).toBeGreaterThan(1_000_000);
  expect(Math.max(...chunks)).toBe(256 * 1024);
});

test("a failure of the storage stops the node, which then keeps no process alive", async () => {
  const cluster = new ThreadedCluster();
  const storage = memoryLogStorage();
  const node = await cluster.start("a", counters, { members: { a: "a" }, storage });
  await cluster.settle(node.ready());
  storage.write = () => Promise.reject(new Error("the disk has gone"));
  const failure = { code: "QUORATE_STORAGE_FAILED", outcome: "unknown" };
  await expect(cluster.settle(node.call.counters.add(hit))).rejects.toMatchObject(failure);
  expect(cluster.failures).toEqual([failure.code]);
  expect(cluster.thread("a").keepsProcessAlive).toBe(false);
});

test("a crash of the worker ends the waiting calls, and the node can be closed", async () => {
  const cluster = await ThreadedCluster.start();
  const node = cluster.node(cluster.leader);
  const code = "QUORATE_WORKER_FAILED";
  cluster.thread(node.id).worker.block();
  const ends = Promise.allSettled([node.call.counters.add(hit), node.read.counters.get("hits")]);
  await cluster.clock.run(1);
  cluster.thread(node.id).crash();
  expect(await cluster.settle(ends)).toMatchObject([
    { reason: { code, outcome: "unknown" } },
    { reason: { code, outcome: "none" } },
  ]);
  expect(node.raft.currentStatus()).toMatchObject({ state: "failed", leaderId: undefined });
  expect(node.signal.reason).toMatchObject({ code });
  await node.close();
});

test("closing ends the threads, and leaves no timer", async () => {
  const cluster = await ThreadedCluster.start();
  const adding = Promise.allSettled(members.map((id) => cluster.node(id).call.counters.add(hit)));
  await cluster.settle(Promise.all(members.map((id) => cluster.node(id).close())));
  expect(await adding).toMatchObject(members.map(() => ({ reason: { code: "QUORATE_CLOSED" } })));
  expect(members.map((id) => cluster.thread(id).hasEnded)).toEqual([true, true, true]);
  expect(cluster.clock.dueTimesMs).toEqual([]);
});

test("a stale read that an idle leader has confirmed needs no heartbeat", async () => {
  const cluster = await ThreadedCluster.start();
  const { raft } = cluster.node(cluster.roles[1]);
  await cluster.clock.run(3000);
  cluster.isLost = ({ type }) => type === "heartbeatRequest";
  await cluster.clock.run(30);
  await cluster.settle(raft.query(getHits, { consistency: "stale", maxAgeMs: 20 }));
  expect(raft.currentStatus().stateAgeMs).toBeLessThanOrEqual(20);
});

test("an entry that fails while the transport starts does not crash the worker", async () => {
  const cluster = await ThreadedCluster.start();
  const [leader, id] = cluster.roles;
  await cluster.settle(cluster.node(leader).call.counters.add(hit));
  await cluster.settle(cluster.node(id).close());
  const transport = cluster.network.transport(id);
  const start = transport.start.bind(transport);
  transport.start = async (receiver) => {
    await start(receiver);
    await new Promise<void>((end) => void cluster.clock.schedule(cluster.clock.now() + 500, end));
  };
  using _ = vi.spyOn(ReplicatedState.prototype, "apply").mockImplementationOnce(() => {
    throw new Error("the disk has gone");
  });
  const ready = cluster.start(id, counters, { transport }).then((node) => node.ready());
  await expect(ready).rejects.toMatchObject({ code: "QUORATE_APPLY_FAILED" });
});

test("a follower waits for the archive, with a timeout and a signal", async () => {
  const options = { archive: memoryArchive(), archiveIntervalMs: 3_600_000 };
  const cluster = await ThreadedCluster.start(options);
  const { raft, call } = cluster.node(cluster.roles[1]);
  await cluster.clock.run(10_000);
  await cluster.settle(call.counters.add(hit));
  const abort = new AbortController();
  const waits = [
    raft.waitForArchive({ timeoutMs: 1 }),
    raft.waitForArchive({ signal: abort.signal }),
  ];
  abort.abort();
  expect(await cluster.settle(Promise.allSettled(waits))).toMatchObject([
    { reason: { message: expect.stringContaining("within 1 ms") } },
    { reason: { code: "QUORATE_ABORTED", outcome: "none" } },
  ]);
  const { lastApplied } = raft.currentStatus();
  await cluster.settle(raft.waitForArchive({ timeoutMs: 5000 }));
  expect(raft.currentStatus().archive?.archivedIndex).toBeGreaterThanOrEqual(lastApplied);
});
