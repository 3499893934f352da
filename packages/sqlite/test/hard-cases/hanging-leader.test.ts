// Raft runs behind a port here, so that the thread of the application can block in virtual time.

import { describe, expect, test } from "vitest";
import { expectEqualFiles } from "../support/equal-files.ts";
import { type MemberOptions, VirtualCluster } from "../support/virtual-cluster.ts";

const patient = { timeoutMs: 600_000 };

/** A cluster whose SQL function `slow()` blocks the thread of its member until `finish`. */
class SlowCluster {
  /** The member of each call of `slow()`. */
  readonly runs: string[] = [];
  readonly cluster: VirtualCluster;

  constructor(options: MemberOptions) {
    this.cluster = new VirtualCluster({ ...options, ...patient, hasWorker: true });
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
    return { slow, cluster, leader, follower, id: leader.node.id, term: slow.term };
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
    this.cluster.member(id).extension.longWork.end();
  }

  finish(id: string): void {
    this.endStatement(id);
    this.resume(id);
  }

  /** A function cannot wait for virtual time. So it prolongs the mark that the engine has set. */
  #run(id: string): number {
    const { longWork } = this.cluster.member(id).extension;
    const isMarked = Atomics.load(longWork.shared.counter, 0) % 2 === 1;
    if (!isMarked) throw new Error("the engine has not marked its statement as long work");
    longWork.begin();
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

  test("outside of a statement, another member leads after 5 s", async () => {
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
    ["read", "leader", "select slow() as n"],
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
    expect(cluster.problems).toEqual([]);
  });

  test.each([
    [60_000, {}],
    [8000, { statementHangMs: 8000 }],
  ])("in a statement, another member leads after %i ms", async (limitMs, options) => {
    const { slow, cluster, leader, id, term } = await SlowCluster.start(options);
    const reading = leader.sql`select slow()`;
    await cluster.clock.run(limitMs - 100);
    expect(slow.term).toBe(term);
    await cluster.clock.run(600);
    expect(cluster.leader.node.id).not.toBe(id);
    slow.finish(id);
    await cluster.settle(reading);
    await cluster.clock.run(10);
    const hint = expect.stringContaining("statementHangMs");
    expect(cluster.problems).toMatchObject([{ member: id, code: "QUORATE_LOOP_SLOW", hint }]);
  });

  test.each([
    { eachMs: 50, limitMs: 5500 },
    { eachMs: 3000, limitMs: 12_000 },
  ])("statements of $eachMs ms that never yield are a hang", async ({ eachMs, limitMs }) => {
    const { slow, cluster, leader, id } = await SlowCluster.start({ statementHangMs: 10_000 });
    slow.block(id);
    for (let passedMs = 0; passedMs < limitMs; passedMs += eachMs) {
      leader.extension.longWork.begin();
      await cluster.clock.run(eachMs);
      slow.endStatement(id);
    }
    expect(cluster.leader.node.id).not.toBe(id);
  });

  test("a statement that stops two leaders is abandoned by the third", async () => {
    const { slow, cluster, follower, id } = await SlowCluster.start({ statementHangMs: 8000 });
    const third = [...cluster.running.values()].find(
      (database) => database !== follower && database.node.id !== id,
    );
    // The caller must not be the second leader, because that thread blocks too.
    cluster.isLost = ({ to, type }) => to === follower.node.id && type === "timeoutNow";
    const writing = follower.sql`insert into t values (slow())`.catch((error: unknown) => error);
    await cluster.clock.run(12_000);
    expect(slow.runs).toEqual([id, third?.node.id]);
    cluster.isLost = () => false;
    expect(await cluster.settle(writing)).toMatchObject({ code: "QUORATE_COMMAND_ABANDONED" });
    for (const member of slow.runs) slow.finish(member);
    expect(await cluster.settle(follower.sql`select * from t`)).toEqual([]);
    await expectEqualFiles(cluster);
    expect(slow.runs).toHaveLength(2);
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
    const reading = leader.stale.sql`select slow()`;
    await cluster.clock.run(10_000);
    const leaders: (string | undefined)[] = [];
    const watch = async () => {
      for await (const { leaderId } of leader.node.raft.status()) leaders.push(leaderId);
    };
    void watch();
    await cluster.clock.run(1);
    slow.finish(id);
    await cluster.settle(reading);
    await cluster.clock.run(10);
    expect([leaders[0], leaders.at(-1)]).toEqual([undefined, id]);
  });
});
