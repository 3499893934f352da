// A node keeps the lock while it migrates, and no longer. Other nodes wait for a bounded time.

import type { Lock, Locks } from "@quorate/locks";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { MigrationLock } from "../src/node-thread/migration-lock.ts";

const CREATE = ["create table if not exists t (a)"];

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

/** Returns the migration locks of two nodes, and the state that they share. */
function twoNodes() {
  const shared = { isLocked: false, schemaVersion: 0, localReadEndsAtMs: -Infinity };
  const release = async () => {
    shared.isLocked = false;
  };
  const tryAcquire = async () => {
    if (shared.isLocked) return undefined;
    shared.isLocked = true;
    return { release } as Lock;
  };
  const parts = {
    locks: { tryAcquire } as unknown as Locks,
    isInTransaction: () => false,
    msSinceLocalRead: () => Math.max(0, performance.now() - shared.localReadEndsAtMs),
    schemaVersion: async () => shared.schemaVersion,
    timeoutMs: 15_000,
  };
  return { shared, first: new MigrationLock(parts), second: new MigrationLock(parts) };
}

/** Runs a statement in each of 20 seconds, so the node is never quiet. */
async function keepBusy(migrationLock: MigrationLock, effect: () => unknown): Promise<void> {
  for (let second = 0; second < 20; second += 1) {
    await migrationLock.acquireFor(CREATE);
    await migrationLock.during(async () => effect());
    await vi.advanceTimersByTimeAsync(1000);
  }
}

test("a node that repeats a CREATE without an effect loses the lock", async () => {
  const { shared, first } = twoNodes();

  await keepBusy(first, () => {});

  expect(shared.isLocked).toBe(false);
});

test("a node keeps the lock while the schema changes, and until it is quiet", async () => {
  const { shared, first } = twoNodes();

  await keepBusy(first, () => (shared.schemaVersion += 1));
  expect(shared.isLocked).toBe(true);

  await vi.advanceTimersByTimeAsync(2000);
  expect(shared.isLocked).toBe(false);
});

test("the wait for the lock fails after its timeout", async () => {
  const { shared, first, second } = twoNodes();
  const onFailure = vi.fn<(error: unknown) => void>();
  await first.acquireFor(CREATE);

  second.acquireFor(CREATE).catch(onFailure);
  await keepBusy(first, () => (shared.schemaVersion += 1));

  expect(onFailure.mock.calls).toMatchObject([[{ code: "SQLITE_BUSY", outcome: "none" }]]);
});

test("a node keeps the lock during a long read in the application's thread", async () => {
  const { shared, first } = twoNodes();
  await first.acquireFor(CREATE);
  shared.localReadEndsAtMs = performance.now() + 5000;

  await vi.advanceTimersByTimeAsync(6900);
  expect(shared.isLocked).toBe(true);

  await vi.advanceTimersByTimeAsync(200);
  expect(shared.isLocked).toBe(false);
});
