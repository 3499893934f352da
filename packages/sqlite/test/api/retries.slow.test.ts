// A transaction runs again only if it certainly had no effect, and if another run can succeed.

import { drizzle } from "drizzle-orm/libsql";
import { describe, expect, it } from "vitest";
import { type Database, QuorateError, retryIfLost, type Transaction } from "../../src/index.ts";
import { libsql } from "../../src/libsql/index.ts";
import { expectEverywhere, hold, sleep, withholdAcknowledgements } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (a unique)"];
const lost = { code: "QUORATE_TRANSACTION_LOST", outcome: "none" };

type Body = (tx: Transaction, run: number) => Promise<unknown>;

/** The ways in which a callback treats the errors of its statements. */
const handlers: Record<string, (error: unknown) => void> = {
  "passes on"(error) {
    throw error;
  },
  wraps(cause) {
    throw new Error("wrapped", { cause });
  },
  replaces() {
    throw new Error("replaced");
  },
  ignores() {},
};

async function changeLeader({ leader, running }: VirtualCluster, caller: Database): Promise<void> {
  const next = [...running.values()].find((db) => db !== leader && db !== caller);
  await leader.node.raft.transferLeadership(next?.node.id ?? "");
}

describe.each(Object.entries(handlers))("a callback that %s errors", (_name, handle) => {
  /** Resolves with the number of runs, and with the error of the transaction. */
  async function attempt(cluster: VirtualCluster, body: Body, options = {}) {
    let runs = 0;
    const callback = (tx: Transaction) => body(tx, (runs += 1)).catch(handle);
    const ended = cluster.follower.transaction(callback, { retries: 2, ...options });
    const [result] = await cluster.settle(Promise.allSettled([ended]));
    return { runs, error: Reflect.get(result, "reason") };
  }

  it("runs again after each change of the leader, up to its limit", async () => {
    const cluster = await VirtualCluster.start(schema);
    const losing = (losses: number): Body => {
      const db = cluster.follower;
      return async (tx, run) => {
        await tx.sql`insert into t values (${100 * losses + run})`;
        if (run <= losses) await changeLeader(cluster, db);
        await tx.sql`select 1`;
      };
    };

    expect(await attempt(cluster, losing(2))).toEqual({ runs: 3, error: undefined });
    expect(await attempt(cluster, losing(3))).toMatchObject({ runs: 3, error: lost });
    const byDefault = await attempt(cluster, losing(1), { retries: undefined });
    expect(byDefault).toMatchObject({ runs: 1, error: lost });

    await expectEverywhere(cluster, "select a from t", [{ a: 203 }]);
  });

  it("runs once if it has caused the loss itself", async () => {
    const cluster = await VirtualCluster.start(schema);
    const slow: Body = async (tx) => {
      await tx.sql`insert into t values (1)`;
      await sleep(cluster, 5500);
      await cluster.leader.sql`delete from t`;
      await tx.sql`select 1`;
    };
    const careless: Body = async (tx) => {
      await tx.sql`insert or rollback into t values (1), (1)`.catch(() => {});
      await tx.sql`select 1`;
    };

    const error = { ...lost, retryable: false };
    expect(await attempt(cluster, slow)).toMatchObject({ runs: 1, error });
    expect(await attempt(cluster, careless)).toMatchObject({ runs: 1 });
  });

  it("runs once if its first statement uses up its timeout", async () => {
    const cluster = await VirtualCluster.start(schema);
    const insert: Body = (tx) => tx.sql`insert into t values (1)`;
    const soon = { timeoutMs: 50 };
    const held = await hold(cluster, cluster.leader, "select 1");

    const behindLock = await attempt(cluster, insert, soon);
    await held.commit();
    cluster.isolate(cluster.follower.node.id);
    const cutOff = await attempt(cluster, insert, soon);

    const error = { code: expect.not.stringContaining("LOST"), outcome: "none" };
    expect(behindLock).toMatchObject({ runs: 1, error });
    expect(cutOff).toMatchObject({ runs: 1, error });
  });

  it("runs once if an abort or a close follows its loss", async () => {
    const cluster = await VirtualCluster.start(schema);
    const caller = new AbortController();
    const endedBy = (end: (db: Database) => unknown): Body => {
      const db = cluster.follower;
      return async (tx) => {
        await tx.sql`insert into t values (1)`;
        await changeLeader(cluster, db);
        await tx.sql`select 1`.finally(() => end(db));
      };
    };
    const abort = endedBy(() => caller.abort());

    const aborted = await attempt(cluster, abort, { signal: caller.signal });
    const close = endedBy((db) => db.close());
    const closed = await attempt(cluster, close);

    expect(aborted).toMatchObject({ runs: 1, error: { code: "QUORATE_ABORTED", outcome: "none" } });
    expect(closed).toMatchObject({ runs: 1, error: { code: "QUORATE_CLOSED", outcome: "none" } });
  });
});

describe("transaction with retries", () => {
  it("does not run again after a commit with an unknown outcome", async () => {
    const cluster = await VirtualCluster.start(["create table t (a)"]);
    let runs = 0;
    let acknowledge = () => {};
    const insert = async (tx: Transaction) => {
      runs += 1;
      await tx.sql`insert into t values (1)`;
      acknowledge = withholdAcknowledgements(cluster);
    };

    const ended = cluster.follower.transaction(insert, { retries: 2, timeoutMs: 50 });

    await expect(cluster.settle(ended)).rejects.toMatchObject({ outcome: "unknown" });
    acknowledge();
    await cluster.clock.run(500);
    await expectEverywhere(cluster, "select a from t", [{ a: 1 }]);
    expect(runs).toBe(1);
  });
});

describe("retryIfLost", () => {
  it("runs a transaction of Drizzle again after the leader has crashed", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader, follower } = cluster;
    const orm = drizzle({ client: libsql(follower) });
    let runs = 0;
    const insert = () =>
      orm.transaction(async (tx) => {
        runs += 1;
        await tx.run(`insert into t values (${runs})`);
        await leader.close();
        await tx.run("select 1");
      });

    await cluster.settle(retryIfLost(insert, { retries: 1 }));

    expect(await cluster.settle(follower.sql`select a from t`)).toEqual([{ a: 2 }]);
  });

  it("does not look for a loss behind another outcome, or in a cycle of causes", async () => {
    const cause = new QuorateError({ code: "QUORATE_TRANSACTION_LOST", message: "lost" });
    const unknown = new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "", cause });
    const cycle = new Error("cycle");
    cycle.cause = cycle;

    for (const error of [unknown, cycle, undefined]) {
      const errors = [error, "a second run"];
      const ended = retryIfLost(() => Promise.reject(errors.shift()), { retries: 1 });
      await expect(ended).rejects.toBe(error);
    }
  });
});
