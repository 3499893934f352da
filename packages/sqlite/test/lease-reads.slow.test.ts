// SQL reads only use a lease if you ask for one. By default, and wherever a write follows from a
// read, nothing depends on a clock.

import { describe, expect, it } from "vitest";
import type { Database } from "../src/database.ts";
import { type MemberOptions, VirtualCluster } from "./support/virtual-cluster.ts";

const steps = ["create table orders (item)"];
const leased = { consistency: "lease" } as const;

/** Returns a cluster in which `reader` has just read, and then counts that node's messages. */
async function afterRead(role: "leader" | "follower", options: MemberOptions) {
  const cluster = await VirtualCluster.start(steps, options);
  const reader = cluster[role];
  await cluster.clock.run(1000);
  await cluster.settle(count(reader));
  const sent: string[] = [];
  cluster.isLost = ({ from, type }) => {
    if (from === reader.node.id) sent.push(type);
    return false;
  };
  return { cluster, reader, sent };
}

async function count(database: Database): Promise<number> {
  const orders = await database.sql`select * from orders`;
  return orders.length;
}

async function readPage(database: Database): Promise<void> {
  for (let reads = 0; reads < 30; reads += 1) await count(database);
}

describe.each([
  { role: "leader", hasWorker: false },
  { role: "leader", hasWorker: true },
  { role: "follower", hasWorker: false },
  { role: "follower", hasWorker: true },
] as const)("a $role (worker: $hasWorker)", ({ role, hasWorker }) => {
  it("makes 30 reads in a row without a message, and counts them", async () => {
    const { cluster, reader, sent } = await afterRead(role, { hasWorker, ...leased });
    await cluster.settle(readPage(reader));
    expect(sent).toEqual([]);
    const { counts } = reader.node.monitor.measurements.operations.lease.durationsMs;
    expect(counts.reduce((sum, each) => sum + each)).toBeGreaterThan(30);
  });

  it("asks for each of them with the level linearizable", async () => {
    const options = { hasWorker, consistency: "linearizable" } as const;
    const { cluster, reader, sent } = await afterRead(role, options);
    await cluster.settle(readPage(reader));
    expect(sent.length).toBeGreaterThanOrEqual(30);
  });

  it("asks for each of them by default, even while it holds a lease", async () => {
    const { cluster, reader, sent } = await afterRead(role, { hasWorker });
    await cluster.settle(reader.router.confirmRead(leased));
    await cluster.settle(readPage(reader));
    expect(sent.length).toBeGreaterThanOrEqual(30);
  });

  it("confirms a blocking caller's first read despite a lease, and no others", async () => {
    const { cluster, reader, sent } = await afterRead(role, { hasWorker });
    for (let callback = 0; callback < 2; callback += 1) {
      const options = { sharedConfirmation: { isConfirmed: false } };
      const read = () => cluster.settle(reader.router.read([{ sql: "select 1" }], options));
      await read();
      expect(sent.splice(0)).not.toEqual([]);
      for (let reads = 1; reads < 30; reads += 1) await read();
      expect(sent).toEqual([]);
    }
  });

  it("confirms a blocking caller's read again once the lease has expired", async () => {
    const { cluster, reader, sent } = await afterRead(role, { hasWorker });
    const options = { sharedConfirmation: { isConfirmed: false } };
    await cluster.settle(reader.router.confirmRead(options));
    await cluster.clock.run(30);
    sent.length = 0;
    await cluster.settle(reader.router.confirmRead(options));
    expect(sent).toContain(role === "leader" ? "heartbeatRequest" : "readIndexRequest");
  });

  it("reads each write of another node as soon as it is acknowledged", async () => {
    const { cluster, reader } = await afterRead(role, { hasWorker, ...leased });
    const writer = [...cluster.running.values()].findLast((other) => other !== reader) ?? reader;
    for (const expected of [1, 2, 3]) {
      const write = writer.sql`insert into orders values ('tea')`;
      expect(await cluster.settle(write.then(() => count(reader)))).toBe(expected);
    }
  });
});

it("a migration asks the leader which steps have run, despite a lease", async () => {
  const { cluster, reader, sent } = await afterRead("follower", leased);
  await cluster.settle(reader.migrate(steps));
  expect(sent).toContain("readIndexRequest");
});

it("an aborted read is rejected despite a lease", async () => {
  const { cluster, reader } = await afterRead("follower", leased);
  const read = reader.execute("select 1", [], { signal: AbortSignal.abort() });
  await expect(cluster.settle(read)).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
});
