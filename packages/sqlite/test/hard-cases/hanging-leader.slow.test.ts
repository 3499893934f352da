// Raft runs behind a port here, so that the thread of the application can block in virtual time.

import { describe, expect, test } from "vitest";
import type { Database } from "../../src/database.ts";
import { libsql } from "../../src/libsql/index.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { roles, smallLimits, watch } from "../support/steps.ts";
import { type MemberOptions, VirtualCluster } from "../support/virtual-cluster.ts";

const patient = { timeoutMs: 600_000 };
const abandoned = { code: "QUORATE_POISON_COMMAND", outcome: "none" };
const report = "select slow() where 'secret' > 4711";
const insert = "insert into t values (slow())";
const steps = ["create table t (n)", insert];

type Use = (database: Database) => Promise<unknown>;

function errorOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.catch((error: unknown) => error);
}

function hideError(): never {
  throw new Error("hidden");
}

/** A cluster whose SQL function `slow()` blocks the thread of its member until `finish`. */
class SlowCluster {
  /** The member of each call of `slow()`. */
  readonly runs: string[] = [];
  readonly cluster: VirtualCluster;

  constructor(options: MemberOptions) {
    this.cluster = new VirtualCluster({ ...patient, ...options, hasWorker: true });
  }

  static async start(options: MemberOptions = {}) {
    const slow = new SlowCluster(options);
    const { cluster } = slow;
    const start = (id: string) =>
      cluster.start(id, {
        setup: (connection) => connection.function("slow", () => slow.#run(id)),
      });
    await cluster.settle(Promise.all(["a", "b", "c"].map(start)));
    await cluster.settle(cluster.leader.migrate(["create table t (n)"]));
    await cluster.clock.run(500);
    const { leader, follower } = cluster;
    const other = [...cluster.running.values()].findLast((each) => each !== leader) ?? follower;
    return { slow, cluster, leader, follower, other, id: leader.node.id, term: slow.term };
  }

  get term(): number {
    const databases = [...this.cluster.running.values()];
    return Math.max(...databases.map(({ node }) => node.raft.currentStatus().term));
  }

  block(id: string): void {
    this.cluster.threads.get(id)?.application.block();
  }

  resume(id: string): void {
    this.cluster.threads.get(id)?.application.resume();
  }

  /** Ends the statement that has called `slow()`, but leaves the thread blocked. */
  endStatement(id: string): void {
    this.cluster.member(id).engine.longWork.end();
  }

  finish(id: string): void {
    this.endStatement(id);
    this.resume(id);
  }

  /** A function cannot wait for virtual time. So it prolongs the mark that the engine has set. */
  #run(id: string): number {
    const { longWork } = this.cluster.member(id).engine;
    const isMarked = Atomics.load(longWork.share().counter, 0) % 2 === 1;
    if (!isMarked) throw new Error("the engine has not marked its statement as long work");
    longWork.begin({ kind: "read" });
    this.block(id);
    return this.runs.push(id);
  }
}

describe("The leader's application hangs", () => {
  test("a block that is longer than the election timeout causes no election", async () => {
    const { slow, cluster, follower, id, term } = await SlowCluster.start();
    slow.block(id);
    const writing = follower.sql`insert into t values (1)`;
    await cluster.clock.run(4500);
    slow.resume(id);
    await cluster.settle(writing);
    expect(slow.term).toBe(term);
    expect(cluster.problems).toEqual([]);
  });

  test("outside of a statement, another node leads after 5 s", async () => {
    const { slow, cluster, follower, id } = await SlowCluster.start();
    slow.block(id);
    const writing = follower.sql`insert into t values (1)`;
    await cluster.clock.run(5500);
    expect(cluster.leader.node.id).not.toBe(id);
    await cluster.settle(writing);
    slow.resume(id);
    await expectEqualFiles(cluster);
  });

  test.each([
    ["write of the leader", "leader", "insert into t values (slow()) returning n"],
    ["write of a follower", "follower", "insert into t values (slow()) returning n"],
  ] as const)("a %s may take 59 s, and be followed by a block of 4 s", async (_, role, sql) => {
    const { slow, cluster, id, term, ...members } = await SlowCluster.start();
    const running = members[role].batch(() => [{ sql }]);
    await cluster.clock.run(59_000);
    slow.endStatement(id);
    await cluster.clock.run(4000);
    slow.resume(id);
    expect(await cluster.settle(running)).toMatchObject([{ rows: [{ n: 1 }] }]);
    await cluster.settle(members.leader.sql`insert into t values (2)`);
    expect(slow.runs).toEqual([id]);
    expect(slow.term).toBe(term);
    const warning = {
      code: "QUORATE_SLOW",
      reason: "eventLoop",
      detail: expect.stringContaining(sql),
    };
    expect(cluster.problems).toMatchObject([warning, warning, warning]);
  });

  test.each([
    { kind: "read", withinMs: 2000 },
    { kind: "write", withinMs: 5500 },
  ] as const)("short statements of a $kind that never yield are a hang", async (row) => {
    const { slow, cluster, leader, id } = await SlowCluster.start();
    slow.block(id);
    for (let passedMs = 0; passedMs < row.withinMs; passedMs += 50) {
      leader.engine.longWork.begin({ kind: row.kind, limitMs: 10_000 });
      await cluster.clock.run(50);
      slow.endStatement(id);
    }
    expect(cluster.leader.node.id).not.toBe(id);
  });

  test.each(["leader", "follower"] as const)(
    "a transaction of the %s does not expire during its own statement of 20 s",
    async (role) => {
      const { slow, cluster, id, ...members } = await SlowCluster.start();
      const running = members[role].transaction(async (tx) => {
        await tx.sql`insert into t values (slow())`;
        await tx.sql`insert into t values (2)`;
      });
      await cluster.clock.run(20_000);
      slow.finish(id);
      await cluster.settle(running);
      expect(await cluster.settle(members[role].sql`select n from t`)).toHaveLength(2);
    },
  );

  test("the leader reports its leadership again after a long statement", async () => {
    const { slow, cluster, leader, id } = await SlowCluster.start();
    const writing = leader.execute(insert);
    await cluster.clock.run(10_000);
    const leaders: (string | undefined)[] = [];
    const follow = async () => {
      for await (const { leaderId } of leader.node.raft.status()) leaders.push(leaderId);
    };
    void follow();
    await cluster.clock.run(1);
    slow.finish(id);
    await cluster.settle(writing);
    await cluster.clock.run(10);
    expect([leaders[0], leaders.at(-1)]).toEqual([undefined, id]);
  });
});

describe("A slow read on the leader", () => {
  test.each<[string, Use]>([
    ["execute", (db) => db.execute(report)],
    ["stale", (db) => db.stale.execute(report)],
    ["a batch", (db) => db.batch(() => [{ sql: "select 1" }, { sql: report }])],
    ["a read transaction", async (db) => (await libsql(db).transaction("read")).execute(report)],
  ])("in %s delays writes for 2 s, and every node names it", async (_, read) => {
    const { slow, cluster, leader, follower, id } = await SlowCluster.start();
    const reading = read(leader);
    await cluster.clock.run(10);
    await cluster.settle(follower.execute("insert into t values (1)", [], { timeoutMs: 2000 }));
    const detail = expect.stringMatching(/^a read .*: select slow\(\) where \? > \?$/);
    const ofPeer = { code: "QUORATE_SLOW", reason: "eventLoop", detail, peer: id };
    expect(cluster.problems).toMatchObject([ofPeer, ofPeer]);
    slow.finish(id);
    await cluster.settle(reading);
    await cluster.clock.run(10);
    expect(cluster.problems).toMatchObject([ofPeer, ofPeer, { member: id, detail }]);
  });

  test.each([
    ["follower", "other"],
    ["other", "follower"],
  ] as const)("is not handed over to the %s that has just blocked", async (blocked, healthy) => {
    const { slow, cluster, leader, term, ...members } = await SlowCluster.start();
    void leader.execute(report);
    await cluster.clock.run(1400);
    slow.block(members[blocked].node.id);
    await cluster.clock.run(600);
    const status = members[healthy].node.raft.currentStatus();
    expect(status).toMatchObject({ role: "leader", term: term + 1 });
  });

  test("is handed over to the second voter if the first does not take over", async () => {
    const { cluster, leader, follower, other } = await SlowCluster.start();
    cluster.isLost = ({ to, type }) => to === follower.node.id && type === "timeoutNow";
    void leader.execute(report);
    await cluster.clock.run(3000);
    expect(other.node.raft.currentStatus().role).toBe("leader");
  });
});

describe("The probe of a follower", () => {
  test.each([report, insert])("passes while the leader runs: %s", async (sql) => {
    const { cluster, leader, follower } = await SlowCluster.start();
    void errorOf(leader.execute(sql));
    for (let round = 0; round < 8; round += 1) {
      await cluster.clock.run(10);
      const probe = follower.node.ready({ timeoutMs: 1000 });
      await expect(cluster.settle(probe)).resolves.toBeUndefined();
    }
  });

  test("fails if it is cut off", async () => {
    const { cluster, follower } = await SlowCluster.start();
    cluster.isolate(follower.node.id);
    const probe = errorOf(follower.node.ready({ timeoutMs: 1000 }));
    expect(await cluster.settle(probe)).toMatchObject({ code: "QUORATE_NO_LEADER" });
  });
});

describe("A long write", () => {
  const strict = { statementHangMs: 2000 };

  test.each<[string, MemberOptions, Use]>([
    ["a migration with a timeout", strict, (db) => db.migrate(steps, patient)],
    ["a transaction", strict, (db) => db.transaction((tx) => tx.execute(insert), patient)],
    ["a migration", { timeoutMs: 2000 }, (db) => db.migrate(steps)],
    ["a tool's migration", { timeoutMs: 2000 }, (db) => libsql(db).migrate([insert])],
  ])("runs once within the limit of its caller: %s", async (_, options, write) => {
    const { slow, cluster, follower, id, term } = await SlowCluster.start(options);
    const writing = write(follower);
    await cluster.clock.run(6000);
    expect(slow.term).toBe(term);
    slow.finish(id);
    await cluster.settle(writing);
    expect(slow.runs).toEqual([id]);
  });

  test("delays other writes only for the timeout of its call, even if its key returns", async () => {
    const { slow, cluster, follower, other, id } = await SlowCluster.start();
    const options = { timeoutMs: 3000, idempotencyKey: "k" };
    void errorOf(follower.execute(insert, [], options));
    await cluster.clock.run(10);
    await cluster.settle(other.execute("insert into t values (0)", [], { timeoutMs: 3600 }));
    await cluster.clock.run(11_000);
    const retrying = errorOf(other.execute(insert, [], options));
    expect(await cluster.settle(retrying)).toMatchObject(abandoned);
    expect(slow.runs).toEqual([id]);
  });

  test.each<[string, Use]>([
    ["a statement", (db) => db.execute(insert)],
    ["a migration", (db) => db.migrate(steps)],
    ["a transaction", (db) => db.transaction((tx) => tx.execute(insert))],
    [
      "a transaction that has retries, and hides the error",
      (db) => db.transaction((tx) => tx.execute(insert).catch(hideError), { retries: 3 }),
    ],
    ["a write in chunks", (db) => db.execute(`${insert}, (?)`, [new Uint8Array(600_000)])],
  ])("costs one leader although all nodes send it: %s", async (_, write) => {
    const { slow, cluster, leader, follower, other, id } = await SlowCluster.start(strict);
    const errors = Promise.all([leader, follower, other].map((db) => errorOf(write(db))));
    await cluster.clock.run(4000);
    expect(slow.runs).toEqual([id]);
    slow.finish(id);
    const [own, ...others] = await cluster.settle(errors);
    expect(own).toMatchObject({ outcome: "none" });
    expect(others).toMatchObject([abandoned, abandoned]);
    expect(slow.runs).toEqual([id]);
    expect(await cluster.settle(follower.sql`select * from t`)).toEqual([]);
    await expectEqualFiles(cluster);
  });

  test("runs again with a higher limit, but only after its first run has ended", async () => {
    const { slow, cluster, follower, id } = await SlowCluster.start(strict);
    void errorOf(follower.migrate(steps));
    await cluster.clock.run(3000);
    const successor = cluster.leader.node.id;
    const writing = follower.migrate(steps, patient);
    await cluster.clock.run(2000);
    expect(slow.runs).toEqual([id]);
    slow.finish(id);
    await cluster.clock.run(11_000);
    slow.finish(successor);
    await cluster.settle(writing);
    expect(await cluster.settle(follower.sql`select n from t`)).toEqual([{ n: 2 }]);
  });
});

describe.each([1000, 21_000])("A healthy write that has run for %i ms", (ranMs) => {
  async function startWrite() {
    const { slow, cluster, follower, id } = await SlowCluster.start();
    const write = () => follower.execute(insert, [], { timeoutMs: 40_000 });
    const writing = write();
    await cluster.clock.run(ranMs);
    const finishOnSuccessor = async (running: Promise<unknown>) => {
      await cluster.clock.run(11_000);
      slow.finish(slow.runs.at(-1) ?? id);
      return cluster.settle(running);
    };
    return { slow, cluster, id, write, writing, finishOnSuccessor };
  }

  test("commits after a failover, but is delayed if it may have caused it", async () => {
    const { slow, cluster, id, writing, finishOnSuccessor } = await startWrite();
    cluster.isolate(id);
    await cluster.clock.run(5000);
    expect(slow.runs).toHaveLength(ranMs < 20_000 ? 2 : 1);
    expect(await finishOnSuccessor(writing)).toMatchObject({ changes: 1 });
  });

  test("isn't poison if its leader is paused for longer than the limit", async () => {
    const { slow, cluster, id, write, writing, finishOnSuccessor } = await startWrite();
    cluster.threads.get(id)?.worker.block();
    expect(await finishOnSuccessor(writing)).toMatchObject({ changes: 1 });
    await cluster.clock.run(40_000);

    // The former leader's application thread is still stuck on the write. Resume its worker thread,
    // so that the worker can report the hang to the other nodes.
    cluster.threads.get(id)?.worker.resume();
    await cluster.clock.run(6000);
    const repeating = write();
    await cluster.clock.run(100);
    slow.finish(id);
    expect(await finishOnSuccessor(repeating)).toMatchObject({ changes: 1 });
  });
});

describe("With the better-sqlite3 driver's limits", () => {
  const driver = { timeoutMs: 30_000, allowsLongWrites: true };

  describe.each(roles)("a statement from the %s", (role) => {
    test.each<[string, Use]>([
      ["on its own", (db) => db.execute(insert)],
      ["in a transaction", (db) => db.transaction((tx) => tx.execute(insert))],
    ])("commits after almost five minutes %s, as does a write behind it", async (_, write) => {
      const { slow, cluster, id, term, ...members } = await SlowCluster.start(driver);
      const writing = write(members[role]);
      await cluster.clock.run(100);
      const waiting = members.other.execute("insert into t values (2)");

      await cluster.clock.run(290_000);
      slow.finish(id);

      await cluster.settle(Promise.all([writing, waiting]));
      expect(slow.runs).toEqual([id]);
      expect(slow.term).toBe(term);
      expect(await cluster.settle(members.other.sql`select n from t`)).toHaveLength(2);
    });

    test("commits even if replicating it takes longer than the timeout", async () => {
      const options = { ...driver, timeoutMs: 1000, limits: smallLimits };
      const { cluster, ...members } = await SlowCluster.start(options);
      const startMs = cluster.clock.now();
      cluster.delayMsOf = ({ type }) => (type === "appendResponse" ? 100 : 0);

      await cluster.settle(members[role].execute("insert into t values (randomblob(2000000))"));

      expect(cluster.clock.now() - startMs).toBeGreaterThan(2000);
    });
  });

  test("an endless write is discarded after `statementHangMs`, and the error says so", async () => {
    const limited = { ...driver, statementHangMs: 60_000 };
    const { slow, cluster, follower, id, term } = await SlowCluster.start(limited);
    const writing = errorOf(follower.execute(insert));

    await cluster.clock.run(59_000);
    expect(slow.term).toBe(term);
    await cluster.clock.run(3000);

    expect(cluster.leader.node.id).not.toBe(id);
    const hint = expect.stringContaining("statementHangMs");
    expect(await cluster.settle(writing)).toMatchObject({ ...abandoned, hint });
  });

  test("a call still times out if the cluster fails during a long statement", async () => {
    const { cluster, follower } = await SlowCluster.start(driver);
    const writing = watch(follower.execute(insert));
    await cluster.clock.run(50_000);
    expect(writing.isSettled).toBe(false);

    cluster.isolate(follower.node.id);
    await cluster.clock.run(30_500);

    expect(writing.isSettled).toBe(true);
  });
});
