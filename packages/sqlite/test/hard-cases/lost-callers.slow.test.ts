// Neither the write lock nor a place in its queue outlives a caller. The network in memory reports
// no disconnects, like a broker or a machine that loses power.

import { describe, expect, it } from "vitest";
import type { Database } from "../../src/index.ts";
import { hold, roles, sleep, watch } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (a)"];

type Fault = (cluster: VirtualCluster, id: string) => unknown;

const faults: Record<string, Fault> = {
  killed: (cluster, id) => cluster.crash(id),
  closed: (cluster, id) => cluster.settle(cluster.member(id).close({ timeoutMs: 10_000 })),
  "cut off": (cluster, id) => cluster.isolate(id),
  deaf: (cluster, id) => (cluster.isLost = ({ to }) => to === id),
  async restarted(cluster, id) {
    await cluster.crash(id);
    await cluster.settle(cluster.start(id));
  },
  async "removed and stopped"(cluster, id) {
    await cluster.settle(cluster.leader.node.raft.changeMembership([{ type: "remove", id }]));
    await cluster.crash(id);
  },
};

/** Lets the transactions wait for so long that the leader has become idle. */
async function enqueue(cluster: VirtualCluster, db: Database, count: number) {
  const insert = () => db.transaction((tx) => tx.sql`insert into t values ('waiter')`);
  const ended = Promise.all(Array.from({ length: count }, insert));
  watch(ended);
  await cluster.clock.run(700);
  expect(waitingWrites(cluster)).toBe(count);
  return { ended };
}

function waitingWrites({ leader }: VirtualCluster): number {
  return leader.engine.status().waitingWrites;
}

function writeWithin(cluster: VirtualCluster, timeoutMs: number): Promise<unknown> {
  return cluster.settle(cluster.leader.execute("insert into t values ('next')", [], { timeoutMs }));
}

async function values(cluster: VirtualCluster): Promise<unknown[]> {
  const rows = await cluster.settle(cluster.leader.sql`select a from t`);
  return rows.map(({ a }) => a);
}

describe("a follower with the write lock and 100 waiting transactions", () => {
  it.each(Object.entries(faults))("delays writes by under 2 s if it is %s", async (_, fault) => {
    const cluster = await VirtualCluster.start(schema, { hasWorker: true });
    const { follower, clock } = cluster;
    await hold(cluster, follower, "insert into t values ('holder')");
    await enqueue(cluster, follower, 100);
    const deadlineMs = clock.now() + 2000;

    await fault(cluster, follower.node.id);

    await writeWithin(cluster, deadlineMs - clock.now());
    expect(await values(cluster)).toEqual(["next"]);
  });

  it("delays no write if the transport reports its disconnect", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader, follower } = cluster;
    await hold(cluster, follower, "insert into t values ('holder')");
    await enqueue(cluster, follower, 100);
    const peer = follower.node.id;

    await cluster.crash(peer);
    leader.node.monitor.onEvent({ type: "peerDisconnected", peer, code: "ECONNRESET", detail: "" });

    await writeWithin(cluster, 50);
    expect(await values(cluster)).toEqual(["next"]);
  });
});

describe("a follower that returns", () => {
  it("from a pause has delayed writes by under 2 s, and runs each waiter once", async () => {
    const cluster = await VirtualCluster.start(schema, { hasWorker: true });
    const held = await hold(cluster, cluster.follower, "insert into t values ('holder')");
    const { ended } = await enqueue(cluster, cluster.follower, 3);
    const thread = cluster.threads.get(cluster.follower.node.id);

    thread?.application.block();
    thread?.worker.block();
    await writeWithin(cluster, 2000).finally(() => thread?.worker.resume());
    thread?.application.resume();

    await expect(held.commit()).rejects.toMatchObject({ code: "QUORATE_TRANSACTION_LOST" });
    await cluster.settle(ended);
    expect(await values(cluster)).toEqual(["next", "waiter", "waiter", "waiter"]);
  });

  it("from 3 s of computing still has the lock, although other writes wait", async () => {
    const cluster = await VirtualCluster.start(schema, { hasWorker: true });
    const held = await hold(cluster, cluster.follower, "insert into t values ('holder')");
    const { ended } = await enqueue(cluster, cluster.leader, 1);
    const thread = cluster.threads.get(cluster.follower.node.id);

    thread?.application.block();
    await cluster.clock.run(3000);
    thread?.application.resume();

    await held.commit();
    await cluster.settle(ended);
    expect(await values(cluster)).toEqual(["holder", "waiter"]);
  });
});

it("a pause of the leader doesn't make a transaction look idle", async () => {
  const cluster = new VirtualCluster({ hasWorker: true });
  const node = { members: { a: "a" } };
  const leader = await cluster.settle(cluster.start("a", { node }));
  await cluster.settle(leader.migrate(schema));
  const held = await hold(cluster, leader, "insert into t values ('holder')");
  const { ended } = await enqueue(cluster, leader, 1);
  const thread = cluster.threads.get("a");

  thread?.application.block();
  thread?.worker.block();
  await cluster.clock.run(8000);
  thread?.worker.resume();
  thread?.application.resume();
  await cluster.clock.run(500);

  await held.commit();
  await cluster.settle(ended);
  expect(await values(cluster)).toEqual(["holder", "waiter"]);
});

it("a follower whose application hangs loses its places in the queue", async () => {
  const cluster = await VirtualCluster.start(schema, { hasWorker: true });
  await hold(cluster, cluster.leader, "select 1");
  await enqueue(cluster, cluster.follower, 3);

  cluster.threads.get(cluster.follower.node.id)?.application.block();
  await cluster.clock.run(1100);

  expect(waitingWrites(cluster)).toBe(0);
});

it("writes that have timed out take no room from later writes", async () => {
  const limits = { maxCommandBytes: 16_000, maxUncommittedBytes: 32_000 };
  const cluster = await VirtualCluster.start(schema, { node: { limits } });
  await hold(cluster, cluster.leader, "select 1");
  const large = ["x".repeat(12_000)];
  for (let round = 0; round < 3; round += 1) {
    watch(cluster.follower.execute("insert into t values (?)", large, { timeoutMs: 10 }));
    await cluster.clock.run(20);
  }

  watch(cluster.leader.sql`insert into t values (1)`);
  await cluster.clock.run(20);

  expect(waitingWrites(cluster)).toBe(1);
});

describe.each(roles)("a caller at the %s that gives up", (role) => {
  it("leaves no waiting write behind, and its neighbour keeps its place", async () => {
    const cluster = await VirtualCluster.start(schema);
    const held = await hold(cluster, cluster.leader, "select 1");
    const db = cluster[role];
    const caller = new AbortController();
    watch(db.execute("insert into t values ('aborted')", [], { signal: caller.signal }));
    watch(db.execute("insert into t values ('late')", [], { timeoutMs: 3000 }));
    watch(db.execute("insert into t values ('patient')"));
    await cluster.clock.run(3000);

    caller.abort();
    await cluster.clock.run(10);

    expect(waitingWrites(cluster)).toBe(1);
    await held.commit();
    await writeWithin(cluster, 50);
    expect(await values(cluster)).toEqual(["patient", "next"]);
  });

  it("releases the lock, even if its callback ignores the signal", async () => {
    const cluster = await VirtualCluster.start(schema);
    const caller = new AbortController();
    const ended = cluster[role].transaction(
      (tx) => tx.sql`insert into t values ('holder')`.then(() => sleep(cluster, 1000)),
      { signal: caller.signal },
    );
    watch(ended);
    await cluster.clock.run(100);

    caller.abort();

    await writeWithin(cluster, 50);
    const error = { code: "QUORATE_ABORTED", outcome: "none" };
    await expect(cluster.settle(ended)).rejects.toMatchObject(error);
    expect(await values(cluster)).toEqual(["next"]);
  });
});

it("a transaction that finds no leader is not reported as lost, so callers do not retry it", async () => {
  const cluster = await VirtualCluster.start(schema);
  const { follower } = cluster;
  cluster.isolate(follower.node.id);
  await cluster.clock.run(3000);

  const inserting = follower.transaction((tx) => tx.sql`insert into t values (1)`);

  const expected = { code: "QUORATE_NO_LEADER", outcome: "none" };
  await expect(cluster.settle(inserting)).rejects.toMatchObject(expected);
});
