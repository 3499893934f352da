// The work queue keeps its promises when workers and leaders crash. Time is virtual.
import type { Database } from "@quorate/sqlite";
import { expectEverywhere, runUntil, sleep, VirtualCluster } from "@quorate/sqlite/fixtures";
import { expect, test } from "vitest";
import { enqueue, type Handle, migrations, runWorker, signUp } from "../recipes/work-queue.ts";

/** Starts three nodes whose SQL sees the virtual time. */
async function start() {
  const cluster: VirtualCluster = await VirtualCluster.start(migrations, {
    setup: (connection) =>
      connection.function("unixepoch", { varargs: true }, () => cluster.clock.now() / 1000),
  });
  const runs: { node: string; id: number; attempts: number; atMs: number }[] = [];
  const work = (db: Database, handle: Handle): void => {
    const noted: Handle = (task, signal) => {
      runs.push({ node: db.node.id, ...task, atMs: cluster.clock.now() });
      return handle(task, signal);
    };
    void runWorker(db, noted, (ms) => sleep(cluster, ms));
  };
  const workEverywhere = (handle: Handle): void => {
    for (const db of cluster.running.values()) work(db, handle);
  };
  /** The whole seconds between each run and the next. */
  const pauses = () =>
    runs.slice(1).map(({ atMs }, at) => Math.round((atMs - (runs[at]?.atMs ?? 0)) / 1000));
  return { cluster, runs, work, workEverywhere, pauses };
}

test("a task exists only if its transaction or batch commits", async () => {
  const { cluster } = await start();
  const db = cluster.follower;

  await cluster.settle(signUp(db, "ada"));
  await expect(cluster.settle(signUp(db, "ada"))).rejects.toThrow("UNIQUE");
  await cluster.settle(db.batch(() => [enqueue("report")]));

  const expected = [{ payload: "welcome ada" }, { payload: "report" }];
  await expectEverywhere(cluster, "select payload from tasks", expected);
});

test("workers on all nodes share the tasks, and run each once", async () => {
  const { cluster, runs, workEverywhere } = await start();
  const payloads = Array.from({ length: 30 }, (_, at) => String(at));
  await cluster.settle(cluster.leader.batch(() => payloads.map(enqueue)));

  workEverywhere(() => sleep(cluster, 100));
  await cluster.clock.run(3000);

  expect(runs.map(({ id }) => id - 1).toSorted((a, b) => a - b)).toEqual(payloads.map(Number));
  expect(new Set(runs.map(({ node }) => node)).size).toBe(3);
  await expectEverywhere(cluster, "select * from tasks", []);
});

test.each(["follower", "leader"] as const)(
  "the task of a %s that crashes runs again when its lease has ended",
  async (role) => {
    const { cluster, runs, work, workEverywhere, pauses } = await start();
    const db = cluster[role];
    await cluster.settle(signUp(db, "ada"));
    work(db, () => new Promise(() => {}));
    await runUntil(cluster, () => runs.length === 1);

    await cluster.crash(db.node.id);
    workEverywhere(async () => {});
    await cluster.clock.run(35_000);

    expect(runs).toMatchObject([1, 2].map((attempts) => ({ id: 1, attempts })));
    expect(pauses()).toEqual([30]);
    await expectEverywhere(cluster, "select * from tasks", []);
  },
);

test("a crash of the leader under load loses no task, and repeats none of the others", async () => {
  const { cluster, runs, work } = await start();
  const { leader, follower } = cluster;
  const others = [...cluster.running.values()].filter((db) => db !== leader);
  for (const db of others) work(db, () => sleep(cluster, 20));
  const emails = Array.from({ length: 40 }, (_, at) => `user-${at}`);
  const later = (email: string, at: number) =>
    sleep(cluster, 10 * at).then(() => signUp(follower, email));
  const signedUp = Promise.all(emails.map(later));
  await runUntil(cluster, () => runs.length >= 5);

  await cluster.crash(leader.node.id);
  await cluster.settle(signedUp);
  await cluster.clock.run(35_000);

  expect(runs).toHaveLength(40);
  expect(new Set(runs.map(({ id }) => id)).size).toBe(40);
  await expectEverywhere(cluster, "select * from tasks", []);
});

test("a task that fails waits longer each time, and stays after its last attempt", async () => {
  const { cluster, workEverywhere, pauses } = await start();
  await cluster.settle(signUp(cluster.follower, "ada"));

  workEverywhere(() => Promise.reject(new Error("no such address")));
  await cluster.clock.run(90_000);

  expect(pauses()).toEqual([2, 4, 8, 16]);
  const failed = { attempts: 5, due_at: null, error: "Error: no such address" };
  await expectEverywhere(cluster, "select attempts, due_at, error from tasks", [failed]);
});

test("a task that outlasts each lease runs five times, and its late errors end no lease", async () => {
  const { cluster, workEverywhere, pauses } = await start();
  await cluster.settle(signUp(cluster.follower, "ada"));

  workEverywhere(() => sleep(cluster, 35_000).then(() => Promise.reject(new Error("late"))));
  await cluster.clock.run(190_000);

  expect(pauses()).toEqual([30, 30, 30, 30]);
});
