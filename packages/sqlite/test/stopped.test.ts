// The calls of a member that has failed name the cause of that failure.

import { QuorateError } from "@quorate/contracts";
import { memoryLogStorage } from "@quorate/memory";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, it } from "vitest";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const cause = { code: "QUORATE_STORAGE_FAILED", message: expect.stringContaining("I/O error") };

/** Returns a storage whose writes fail while `isBroken` returns true. */
function breakableStorage(isBroken: () => boolean) {
  const storage = memoryLogStorage();
  const error = new QuorateError({ code: "QUORATE_STORAGE_FAILED", message: "I/O error" });
  const write: typeof storage.write = (changes) =>
    isBroken() ? Promise.reject(error) : storage.write(changes);
  return { ...storage, write };
}

it.each([false, true])("each call names the failure of the disk, worker: %s", async (hasWorker) => {
  let isBroken = false;
  const cluster = new VirtualCluster({ hasWorker });
  const storage = breakableStorage(() => isBroken);
  const starts = [
    cluster.start("a", { node: { storage } }),
    cluster.start("b"),
    cluster.start("c"),
  ];
  await cluster.settle(Promise.all(starts));
  const db = cluster.member("a");
  await cluster.settle(db.migrate(["create table orders (item)"]));
  isBroken = true;
  await cluster.settle(cluster.member("b").sql`insert into orders values ('tea')`);
  await cluster.clock.run(100);

  const calls = [
    db.sql`insert into orders values ('milk')`,
    db.sql`select * from orders`,
    db.stale.sql`select * from orders`,
    db.transaction((tx) => tx.sql`select * from orders`),
    db.migrate(["create table orders (item)", "create table stock (item)"]),
    db.backup(`${temporaryDirectory()}/backup.db`),
  ];

  const ends = await cluster.settle(Promise.allSettled(calls));
  expect(ends).toMatchObject(calls.map(() => ({ reason: cause })));
});

it.each([false, true])("so does a start that fails late, worker: %s", async (hasWorker) => {
  const cluster = await VirtualCluster.start(["create table orders (item)"], { hasWorker });
  const { id } = cluster.follower.node;
  await cluster.crash(id);
  cluster.loseDisk(id);
  // The member opens its session through the leader, and then waits for the log.
  cluster.isLost = ({ to, type }) => to === id && type === "appendRequest";
  let isBroken = false;
  const storage = breakableStorage(() => isBroken);
  const start = cluster.start(id, { node: { storage } }).catch((error: unknown) => error);
  await cluster.clock.run(3000);
  isBroken = true;
  cluster.isLost = () => false;

  expect(await cluster.settle(start)).toMatchObject(cause);
});
