// Tokens and locks in a cluster that is restored from a backup, or recovered from the disk of one
// member.

import { memoryDisk, memoryLogStorage, memoryNetwork, memorySnapshotStore } from "@quorate/memory";
import { restoreCommand, startNode } from "@quorate/node";
import {
  type ClusterData,
  clusterDataFromSnapshot,
  readClusterData,
  writeNewCluster,
} from "@quorate/raft";
import { beforeEach, expect, test, vi } from "vitest";
import { locks } from "../src/index.ts";
import { definition } from "../src/state/definition.ts";
import { pass, settle, start } from "./support/cluster.ts";

const DAY_MS = 86_400_000;
const YEAR_MS = 365 * DAY_MS;

beforeEach(() => {
  vi.useFakeTimers({ now: start });
  return () => void vi.useRealTimers();
});

/** Sets the clock and starts a cluster of one member: empty, or with the data `beginning`. */
async function startAt(now: number, beginning?: ClusterData, disk = memoryDisk()) {
  vi.setSystemTime(now);
  const stores = () => ({ storage: memoryLogStorage(disk), snapshots: memorySnapshotStore(disk) });
  if (beginning !== undefined) {
    await settle(
      writeNewCluster(
        beginning,
        { cluster: "test", id: "a", commands: [restoreCommand()] },
        stores(),
      ),
    );
  }
  const { storage, snapshots: store } = stores();
  const place = {
    id: "a",
    members: { a: "a" },
    storage,
    snapshots: { store },
    transport: memoryNetwork().transport("a"),
  };
  const node = await settle(startNode({ cluster: "test", state: { locks: definition }, ...place }));
  await settle(node.ready());
  const take = async (name: string) => (await locks(node).acquire(name)).token;
  return {
    node,
    disk,
    /** Acquires a lock and returns its token. */
    take: () => settle(take("first")),
    async backUp(): Promise<ClusterData> {
      const source = await settle(node.openSnapshot());
      if (source === undefined) throw new Error("no snapshot");
      const bytes: Uint8Array[] = [];
      for await (const chunk of source.chunks()) bytes.push(chunk);
      return clusterDataFromSnapshot({
        snapshot: source.snapshot,
        async *chunks() {
          yield* bytes;
        },
      });
    },
    /** Returns a copy of the disk, like the disk of a member that is cut off from now on. */
    copyDisk(): Promise<ClusterData> {
      const copy = structuredClone(disk);
      return settle(
        readClusterData({ storage: memoryLogStorage(copy), snapshots: memorySnapshotStore(copy) }),
      );
    },
    /** Sets the clock to `lostAt`, grants 100 locks, and stops. Returns the highest token. */
    async loseAt(lostAt: number): Promise<number> {
      await settle(node.call.locks.endRestoreWait());
      vi.setSystemTime(lostAt);
      const tokens = await settle(
        Promise.all(Array.from({ length: 100 }, (_, at) => take(`${lostAt}/${at}`))),
      );
      await settle(node.close());
      return Math.max(...tokens);
    },
  };
}

const clocks = [
  ["right", start + YEAR_MS],
  ["a day behind", start + YEAR_MS - DAY_MS],
  ["ten years behind", start - 9 * YEAR_MS],
  ["in 1970", 0],
] as const;

test.each(
  clocks.flatMap((clock) => [["backUp", ...clock] as const, ["copyDisk", ...clock] as const]),
)(
  "data of %s that is a year old continues above all lost tokens, on a machine whose clock is %s",
  async (save, _clock, now) => {
    const lost = await startAt(start);
    await lost.take();
    const backup = await lost[save]();
    const highest = await lost.loseAt(start + YEAR_MS);
    expect(await (await startAt(now, backup)).loseAt(now)).toBeGreaterThan(highest + 100);
  },
);

test.each(clocks)(
  "a backup that is restored twice repeats no token, if the clocks are %s",
  async (_clock, now) => {
    const lost = await startAt(start);
    await lost.take();
    const backup = await lost.backUp();
    await lost.loseAt(start);
    // The clock of the first restored cluster is corrected after its restore.
    const highest = await (await startAt(now, backup)).loseAt(start + YEAR_MS);
    expect(await (await startAt(now + 1000, backup)).loseAt(now)).toBeGreaterThan(highest + 100);
  },
);

test("tokens grow through 100 restores, each from a backup of the previous one, while the clocks jump", async () => {
  let cluster = await startAt(start);
  await cluster.take();
  for (let round = 1; round <= 100; round += 1) {
    const backup = await cluster.backUp();
    const { token } = await settle(locks(cluster.node).acquire(`lost ${round}`));
    await settle(cluster.node.close());
    cluster = await startAt(start - (round % 3) * YEAR_MS, backup);
    await settle(cluster.node.call.locks.endRestoreWait());
    expect((await settle(locks(cluster.node).acquire(`new ${round}`))).token).toBeGreaterThan(
      token,
    );
  }
});

test("a lock in the backup is revoked, and passes on after its time to live", async () => {
  const lost = await startAt(start);
  const claim = { name: "x", id: "1" };
  const { token = 0 } = await settle(
    lost.node.call.locks.acquire({ ...claim, owner: "a", ttlMs: 3000, waits: true }),
  );
  const backup = await lost.backUp();
  await lost.loseAt(start);
  const { node } = await startAt(start + DAY_MS, backup);
  await expect(settle(node.call.locks.check({ name: "x", token }))).rejects.toMatchObject({
    code: "QUORATE_LOCK_LOST",
  });
  expect(await settle(node.call.locks.renew({ ...claim, token }))).toBe(false);
  await pass(2500);
  expect(await settle(locks(node).tryAcquire("x", { ttlMs: 3000 }))).toBeUndefined();
  await pass(600);
  expect(await settle(locks(node).tryAcquire("x", { ttlMs: 3000 }))).toBeDefined();
});

test("a restore gives holder and waiters their full time again, in their order", async () => {
  const lost = await startAt(start);
  for (const id of ["holder", "first", "second"]) {
    await settle(
      lost.node.call.locks.acquire({ name: "x", id, owner: id, ttlMs: 3000, waits: true }),
    );
  }
  await pass(2800);
  await lost.take();
  const backup = await lost.backUp();
  await settle(lost.node.close());
  const { node } = await startAt(start + DAY_MS, backup);
  await pass(2500);
  expect(await settle(locks(node).inspect("x"))).toMatchObject({
    owner: "holder",
    isRevoked: true,
    waiting: ["first", "second"],
  });
});

test("tokens do not repeat after restores, even if a clock once showed the year 9999", async () => {
  let cluster = await startAt(Date.UTC(9999));
  await cluster.take();
  for (const now of [start, Date.UTC(9999), 0]) {
    const backup = await cluster.backUp();
    const highest = await cluster.loseAt(now);
    cluster = await startAt(now, backup);
    const { token } = await settle(locks(cluster.node).acquire(`new ${now}`));
    expect(token).toBeGreaterThan(highest);
    expect(token).toBeLessThan(8.1e15);
  }
});

/** Restores a backup in which no lock is held, but one was held with a time to live of 6 s. */
async function restoredWithoutHolders() {
  const lost = await startAt(start);
  const lock = await settle(locks(lost.node).acquire("earlier", { ttlMs: 6000 }));
  await settle(lock.release());
  const backup = await lost.backUp();
  await settle(lost.node.close());
  return startAt(start, backup);
}

test.each([
  { ttlMs: 1000, seconds: 6 },
  { ttlMs: 9000, seconds: 9 },
])("locks and jobs with $ttlMs ms wait $seconds s after a restore", async ({ ttlMs, seconds }) => {
  const api = locks((await restoredWithoutHolders()).node);
  const onGrant = vi.fn<() => void>();
  void api.acquire("lock", { ttlMs }).then(onGrant);
  void api.lead("leader", { ttlMs }).next().then(onGrant);
  void api.runOnce("job", { ttlMs, dueAt: start }, onGrant);
  await pass(seconds * 1000 - 500);
  expect(await settle(api.tryAcquire("other", { ttlMs }))).toBeUndefined();
  expect(onGrant).toHaveBeenCalledTimes(0);
  await pass(1000);
  expect(onGrant).toHaveBeenCalledTimes(3);
});

test.each(["restart", "second restore"])("the wait survives a %s", async (event) => {
  const first = await restoredWithoutHolders();
  const backup = await first.backUp();
  await settle(first.node.close());
  const later = start + DAY_MS;
  const starting =
    event === "restart" ? startAt(later, undefined, first.disk) : startAt(later, backup);
  const api = locks((await starting).node);
  await pass(5000);
  expect(await settle(api.tryAcquire("x", { ttlMs: 1000 }))).toBeUndefined();
  await pass(1500);
  expect(await settle(api.tryAcquire("x", { ttlMs: 1000 }))).toBeDefined();
});

test("the due times of a frequent job do not pile up during the wait", async () => {
  const { node } = await restoredWithoutHolders();
  const times = { dueAt: start, previousDueAt: start - 1000 };
  expect(await settle(locks(node).runOnce("job", times, () => {}))).toBe(false);
});

test("an administrator can end the wait", async () => {
  const { node } = await restoredWithoutHolders();
  await settle(node.call.locks.endRestoreWait());
  expect(await settle(locks(node).tryAcquire("x"))).toBeDefined();
});
