// Another thread reads a lent version. Both sides run in one thread here, so that each test can
// choose the moment at which the node acts.

import { readdirSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Database } from "../src/database.ts";
import { Borrower } from "../src/lending/borrower.ts";
import { Lender } from "../src/lending/lender.ts";
import { Connection } from "../src/sql/connection.ts";
import { SharedView } from "../src/wal/shared-view.ts";
import { insertBlobs } from "./support/plain-sqlite.ts";
import { hold, runUntil, smallLimits, withholdAcknowledgements } from "./support/steps.ts";
import { type MemberOptions, VirtualCluster } from "./support/virtual-cluster.ts";

const STEPS = ["create table t (a); insert into t values (1); create table blobs (b)"];

async function start(options: MemberOptions = {}) {
  const cluster = await VirtualCluster.start(STEPS, options);
  return { cluster, db: cluster.leader, ...borrowFrom(cluster, cluster.leader) };
}

function borrowFrom(cluster: VirtualCluster, { router, engine }: Database) {
  const revocations = newCounter();
  const lender = new Lender({ router, engine, revocations });
  const borrower = new Borrower(revocations);
  onTestFinished(() => borrower.close());
  const lend = () => lender.lend(borrower.held, []);
  const borrow = () => cluster.settle(lend().then((loan) => borrower.accept(loan)));
  const values = () => borrower.read({ sql: "select * from t" })?.rows.flat();
  return { lender, borrower, lend, borrow, values };
}

function newCounter(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(4));
}

/** Runs `action` inside the next read, as the node's thread could. */
function duringNextRead(action: () => void): void {
  const spy = vi.spyOn(Connection.prototype, "runAll");
  spy.mockImplementation(function (this: Connection, ...args) {
    spy.mockRestore();
    action();
    return this.runAll(...args);
  });
}

/** Resolves when the leader's SQLite has committed a write that the cluster cannot commit. */
async function leavePending(cluster: VirtualCluster, sql: string): Promise<void> {
  const { leader } = cluster;
  const { versions } = leader.engine.pages;
  withholdAcknowledgements(cluster);
  leader.execute(sql).catch(() => {});
  await runUntil(cluster, () => versions.pending.header !== versions.committed.header);
}

it("shows no write that the cluster has not committed, before or after the loan", async () => {
  const { cluster, borrow, values } = await start();
  await leavePending(cluster, "insert into t values (2)");

  await borrow();
  cluster.leader.execute("insert into t values (3)").catch(() => {});
  await cluster.clock.run(5);

  expect(values()).toEqual([1n]);
});

it("shows no row of an open transaction, and shows it with a loan after the commit", async () => {
  const { cluster, db, borrow, values } = await start();
  const { commit } = await hold(cluster, db, "insert into t values (2)");

  await borrow();
  const before = values();
  await commit();
  await borrow();

  expect([before, values()]).toEqual([[1n], [1n, 2n]]);
});

it("rejects a loan if the node has run a write before the borrower could begin", async () => {
  const { cluster, lend, borrower, values } = await start();
  const loan = await lend();

  await leavePending(cluster, "insert into t values (2)");

  expect(borrower.accept(loan)).toBe(false);
  expect(values()).toBeUndefined();
});

it("keeps its version while an undo and later writes rewrite the index", async () => {
  const { cluster, db, borrow, values } = await start();
  await leavePending(cluster, "insert into t values (2)");
  await borrow();

  cluster.isolate(db.node.id);
  cluster.isLost = () => false;
  await runUntil(cluster, () => db.node.raft.currentStatus().role !== "leader");
  cluster.network.heal();
  await cluster.settle(db.execute("update t set a = a + 10"));
  await cluster.settle(db.execute("select * from t"));

  expect(values()).toEqual([1n]);
});

it("discards a read that a checkpoint has overtaken", async () => {
  const { db, borrow, values } = await start();
  await borrow();

  duringNextRead(() => db.engine.beginCheckpoint().end(false));

  expect(values()).toBeUndefined();
});

it("revokes a version from the middle of a checkpoint when its frames move", async () => {
  const { db, lend, borrower, values } = await start();
  const checkpoint = db.engine.beginCheckpoint();
  borrower.accept(await lend());
  const during = values();

  checkpoint.end(true);

  expect([during, borrower.held]).toEqual([[1n], undefined]);
});

it("lets a running read postpone a checkpoint, but not an idle borrower", async () => {
  const { db, borrow, values } = await start();
  await borrow();
  vi.spyOn(db.engine.pages.checkpoints, "isDue", "get").mockReturnValue(true);
  const areDue = [db.engine.isCheckpointDue];

  duringNextRead(() => areDue.push(db.engine.isCheckpointDue));
  values();

  vi.restoreAllMocks();
  expect(areDue).toEqual([true, false]);
});

it("keeps the WAL small beside a read that never ends", async () => {
  const { cluster, db, lender, borrow } = await start({ limits: smallLimits });
  await borrow();
  lender.view.beginRead();

  for (let count = 0; count < 60; count += 1) {
    await cluster.settle(db.execute(insertBlobs("blobs", { count: 4, sizeBytes: 4000 })));
  }

  const { frameCount } = db.engine.pages.versions.committed.header;
  expect(frameCount).toBeLessThan(5 * smallLimits.checkpointFrames);
});

it("revokes the version of a follower when another node changes the schema", async () => {
  const cluster = await VirtualCluster.start(STEPS);
  const { follower, leader } = cluster;
  const { borrow, borrower, values } = borrowFrom(cluster, follower);
  await cluster.settle(follower.router.catchUp());
  await borrow();
  values();

  await cluster.settle(leader.execute("alter table t add b default 2"));
  await cluster.settle(follower.router.catchUp());

  expect(borrower.held).toBeUndefined();
  await borrow();
  expect(borrower.read({ sql: "select * from t" })?.columns).toEqual(["a", "b"]);
});

it("revokes the version when a snapshot replaces the files, and lends the new ones", async () => {
  const cluster = await VirtualCluster.start(STEPS, { node: { snapshots: { retainEntries: 0 } } });
  const { follower, leader } = cluster;
  const { borrow, borrower, values } = borrowFrom(cluster, follower);
  await cluster.settle(follower.router.catchUp());
  await borrow();
  cluster.isolate(follower.node.id);
  await cluster.settle(leader.execute("insert into t values (2)"));
  await cluster.clock.run(5000);
  await cluster.settle(leader.node.takeSnapshot());

  cluster.network.heal();
  await runUntil(cluster, () => follower.engine.generation > 0 && !follower.engine.isRestoring);

  expect(borrower.held).toBeUndefined();
  await borrow();
  expect(values()).toEqual([1n, 2n]);
});

it("revokes the version when the node suspects corruption, and lends after the check", async () => {
  const { cluster, db, borrow, borrower, values } = await start();
  await borrow();

  db.engine.corruption.suspect();

  expect(borrower.held).toBeUndefined();
  await borrow();
  expect(db.engine.isSuspended).toBe(false);
  await cluster.clock.run(1000);
  await borrow();
  expect(values()).toEqual([1n]);
});

it("leaves no file, and closes an idle connection so that the node can start again", async () => {
  const { cluster, db, borrow, values } = await start();
  const before = readdirSync(db.engine.directory);
  await borrow();
  expect(readdirSync(db.engine.directory)).toEqual(before);
  const closed = Promise.withResolvers<void>();
  const close = Reflect.get(Borrower.prototype, "close");
  const spy = vi.spyOn(Borrower.prototype, "close").mockImplementation(function (this: Borrower) {
    close.call(this);
    closed.resolve();
  });
  onTestFinished(() => spy.mockRestore());

  await cluster.crash(db.node.id);
  await closed.promise;

  await cluster.settle(cluster.start(db.node.id));
  expect(values()).toBeUndefined();
});

it("starts no node beside a connection that has the WAL index of the last one", async () => {
  const { cluster, db } = await start();
  // With frames in the old index, SQLite itself would fail.
  await cluster.settle(db.node.takeSnapshot());
  db.engine.read([{ sql: "select 1" }]);
  using _ = db.engine.pages.versions.files.connect({ readOnly: true });

  await cluster.crash(db.node.id);

  await expect(cluster.settle(cluster.start(db.node.id))).rejects.toThrow(/another connection/);
});

it("revokes the version of a thread that has stopped while it began to read", () => {
  const revocations = newCounter();
  const view = new SharedView(revocations);
  view.offer();

  view.takeOffer(() => view.settleOffer());

  expect(revocations[0]).toBe(1);
});
