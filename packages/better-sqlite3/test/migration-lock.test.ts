// A node keeps the lock while it migrates, and no longer. Other nodes wait for a bounded time.

import { QuorateError } from "@quorate/contracts";
import type { Lock, Locks } from "@quorate/locks";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { MigrationLock } from "../src/node-thread/migration-lock.ts";

const CREATE = ["create table if not exists t (a)"];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Returns the migration locks of two nodes, and the state that they share. */
function twoNodes() {
  const shared = {
    isLocked: false,
    isWanted: false,
    lease: new AbortController(),
    schemaVersion: 0,
    localReadEndsAtMs: -Infinity,
    hasWriteTransaction: false,
    /** The next requests for the lock fail with these errors. */
    failures: [] as QuorateError[],
    /** While this is set, requests for the lock time out. */
    outage: undefined as "longStatement" | "noQuorum" | undefined,
  };
  const release = async () => {
    shared.isLocked = false;
  };
  const tryAcquire = async () => {
    if (shared.failures.length > 0) throw shared.failures.shift();
    if (shared.outage) throw new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "" });
    if (shared.isLocked) return undefined;
    shared.isLocked = true;
    return { release, signal: shared.lease.signal, name: "migration", token: 1 } as Lock;
  };
  async function* lead() {
    shared.isWanted = true;
    yield;
  }
  const inspect = async (name: string) => {
    if (name === "migration") return shared.isLocked ? { token: 1 } : undefined;
    return shared.isWanted ? {} : undefined;
  };
  const acquire = () => new Promise(() => {});
  const parts = {
    locks: { tryAcquire, acquire, lead, inspect } as unknown as Locks,
    isInTransaction: () => shared.hasWriteTransaction,
    holdsWriteLock: () => shared.hasWriteTransaction,
    waitForWriteLock: async () => (shared.hasWriteTransaction = false),
    mayStillRespond: (silentMs: number) => silentMs < 1000 || shared.outage === "longStatement",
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

test("a node keeps the lock after a long statement that doesn't change the schema", async () => {
  const { shared, first } = twoNodes();
  await first.acquireFor(CREATE);

  await first.during(() => vi.advanceTimersByTimeAsync(120_000));

  expect(shared.isLocked).toBe(true);
});

test("a pause between two statements doesn't end a node's turn", async () => {
  const { shared, first } = twoNodes();
  await first.acquireFor(CREATE);
  const now = performance.now.bind(performance);
  vi.spyOn(performance, "now").mockImplementation(() => now() + 60_000);

  await vi.advanceTimersToNextTimerAsync();
  await first.during(async () => {});

  expect(shared.isLocked).toBe(true);
});

test.each([
  ["has also expired in the cluster", false, [{ code: "SQLITE_BUSY", outcome: "none" }]],
  ["is still valid in the cluster", true, []],
])("after its lease runs out, a node checks whether its claim %s", async (_, isValid, failures) => {
  const { shared, first } = twoNodes();
  const errors: unknown[] = [];
  await first.acquireFor(CREATE);

  shared.isLocked = isValid;
  shared.lease.abort();
  await first.checkTurn().catch((error: unknown) => errors.push(error));
  await first.checkTurn();

  expect(errors).toMatchObject(failures);
});

test("an idle transaction keeps the lock until another node wants it, and then ends", async () => {
  const { shared, first, second } = twoNodes();
  await first.acquireFor(CREATE);
  await first.during(async () => (shared.hasWriteTransaction = true));
  await vi.advanceTimersByTimeAsync(60_000);
  expect(shared).toMatchObject({ isLocked: true, hasWriteTransaction: true });

  const atItsTurn = second.acquireFor(CREATE).then(() => ({ ...shared }));
  await vi.advanceTimersByTimeAsync(2200);

  expect(await atItsTurn).toMatchObject({ hasWriteTransaction: false });
});

test("a node waits for the lock during a long statement, but not during an outage", async () => {
  const { shared, first } = twoNodes();
  const onFailure = vi.fn<(error: unknown) => void>();
  shared.outage = "longStatement";

  first.acquireFor(CREATE).catch(onFailure);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(onFailure).not.toHaveBeenCalled();

  shared.outage = "noQuorum";
  await vi.advanceTimersByTimeAsync(200);
  expect(onFailure.mock.calls).toMatchObject([[{ outcome: "none" }]]);
});

test.each(["QUORATE_LOG_CORRUPT", "QUORATE_CLOSED"])(
  "a node stops waiting for the lock after %s",
  async (code) => {
    const { shared, first } = twoNodes();
    const onFailure = vi.fn<(error: unknown) => void>();
    shared.failures.push(new QuorateError({ code, message: "" }));

    first.acquireFor(CREATE).catch(onFailure);
    await vi.advanceTimersByTimeAsync(200);

    expect(onFailure.mock.calls).toMatchObject([[{ code, outcome: "none" }]]);
  },
);

test.each([
  { after: "the leader has shut down", code: "QUORATE_CLOSED", retryable: true },
  { after: "two leaders were lost", code: "QUORATE_BUSY", retryable: true },
])("a node asks for the lock again after $after", async ({ code, retryable }) => {
  const { shared, first } = twoNodes();
  shared.failures.push(new QuorateError({ code, message: "", retryable }));

  await Promise.all([first.acquireFor(CREATE), vi.advanceTimersByTimeAsync(200)]);

  expect(shared.isLocked).toBe(true);
});
