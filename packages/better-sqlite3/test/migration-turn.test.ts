// A node keeps its turn while it migrates, and no longer. Other nodes wait for a bounded time.

import type { Lock, Locks } from "@quorate/locks";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { MigrationTurn } from "../src/thread/migration-turn.ts";

const CREATE = ["create table if not exists t (a)"];

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

/** Returns the turns of two nodes, and the state that they share. */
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
  return { shared, first: new MigrationTurn(parts), second: new MigrationTurn(parts) };
}

/** Runs a statement in each of 20 seconds, so the node is never quiet. */
async function keepBusy(turn: MigrationTurn, effect: () => unknown): Promise<void> {
  for (let second = 0; second < 20; second += 1) {
    await turn.take(CREATE);
    await turn.during(async () => effect());
    await vi.advanceTimersByTimeAsync(1000);
  }
}

test("a node that repeats a CREATE without an effect loses its turn", async () => {
  const { shared, first } = twoNodes();

  await keepBusy(first, () => {});

  expect(shared.isLocked).toBe(false);
});

test("a node keeps its turn while the schema changes, and until it is quiet", async () => {
  const { shared, first } = twoNodes();

  await keepBusy(first, () => (shared.schemaVersion += 1));
  expect(shared.isLocked).toBe(true);

  await vi.advanceTimersByTimeAsync(2000);
  expect(shared.isLocked).toBe(false);
});

test("the wait for the turn fails after its timeout", async () => {
  const { shared, first, second } = twoNodes();
  const onFailure = vi.fn<(error: unknown) => void>();
  await first.take(CREATE);

  second.take(CREATE).catch(onFailure);
  await keepBusy(first, () => (shared.schemaVersion += 1));

  expect(onFailure.mock.calls).toMatchObject([[{ code: "SQLITE_BUSY", outcome: "none" }]]);
});

test("a node keeps its turn during a long read in the application's thread", async () => {
  const { shared, first } = twoNodes();
  await first.take(CREATE);
  shared.localReadEndsAtMs = performance.now() + 5000;

  await vi.advanceTimersByTimeAsync(6900);
  expect(shared.isLocked).toBe(true);

  await vi.advanceTimersByTimeAsync(200);
  expect(shared.isLocked).toBe(false);
});
