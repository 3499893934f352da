// Injects each mistake of an operator once, without other faults. The properties must hold, and the
// counters must show that the nodes rejected the wrong stores.
import { describe, expect, test } from "vitest";
import { registers, type Settings, simulate, type TimedAction } from "../src/index.ts";

function run(script: readonly TimedAction[], settings: Partial<Settings> = {}) {
  const calm = { seed: 1, faults: "none", durationMs: 5_000, clients: 2 } as const;
  return simulate({ ...calm, script, ...settings, ...registers() });
}

const wipeInitialVoters = {
  fault: "wipeInitialVoters",
  node: "n1",
  forMs: 2_000,
  remedy: "form",
  atMs: 2_000,
} as const;

/** Adds n2 and n3 to a cluster that n1 has bootstrapped alone. */
const growth: readonly TimedAction[] = (["addLearner", "promote"] as const).map((type, step) => ({
  fault: "membership",
  node: "n1",
  changes: [
    { type, id: "n2" },
    { type, id: "n3" },
  ],
  force: false,
  atMs: 500 + 500 * step,
}));

describe("a store that does not belong to its node", () => {
  test("of a namesake is ignored, and its node is stopped", async () => {
    const fault = { fault: "foreignStore", node: "n2", of: "namesake", atMs: 1_000 } as const;
    const { faults, reached } = await run([fault], { seed: 3 });
    expect([faults.foreignStore, reached.foreignStoresRejected]).toEqual([1, 1]);
  });

  test("of another node is rejected at the start", async () => {
    const { reached } = await run([{ fault: "clonedStore", node: "n2", of: "n1", atMs: 1_000 }]);
    expect(reached.clonesRejected).toBeGreaterThan(0);
  });

  test("of an earlier life of the cluster is ignored", async () => {
    const fault = { fault: "foreignStore", node: "n2", of: "earlierLife", atMs: 4_500 } as const;
    const { reached } = await run([wipeInitialVoters, fault]);
    expect(reached.storesOfEarlierLives).toBeGreaterThan(0);
  });

  test("of a machine that was set back with its memory is recognised", async () => {
    const { reached } = await run([{ fault: "revert", node: "n2", forMs: 1_000, atMs: 1_000 }]);
    expect(reached.machinesReverted).toBe(1);
    expect(reached.oldCopiesRejected).toBeGreaterThan(0);
  });
});

describe("initial voters that all lose their disks", () => {
  test("bootstrap a new cluster at once without bootstrapUntil, and all callers notice it", async () => {
    const { reached, laterHistories } = await run([wipeInitialVoters], { bootstrapUntil: false });
    expect(reached).toMatchObject({ clustersBootstrappedAgain: 1, callersOutlived: 2 });
    expect(laterHistories[0]?.[0]?.time).toBeLessThan(4_000e6);
  });

  test("wait for the operator after bootstrapUntil", async () => {
    const { laterHistories } = await run([wipeInitialVoters], { bootstrapUntil: true });
    expect(laterHistories[0]?.[0]?.time).toBeGreaterThan(4_000e6);
  });

  test("join the cluster that has outgrown them after bootstrapUntil", async () => {
    const late = { ...wipeInitialVoters, atMs: 3_000 };
    const { reached } = await run([...growth, late], { nodes: 1, spares: 2, bootstrapUntil: true });
    expect(reached).toMatchObject({ initialVotersOutlived: 1, clustersBootstrappedAgain: 0 });
  });

  test("cannot have been outgrown without bootstrapUntil", async () => {
    const { reached } = await run(growth, { nodes: 1, spares: 2, bootstrapUntil: false });
    expect(reached).toMatchObject({ membershipChanges: 1, shortListsRejected: 1 });
  });
});

test.each(["log", "snapshot"] as const)(
  "a cluster that is recovered from a %s has a new id, and grows again",
  async (from) => {
    const snapshots = { everyEntries: 5, retainEntries: 0 };
    const script = [{ fault: "recover", node: "n2", from, atMs: 2_000 }] as const;
    const { reached, laterHistories } = await run(script, { snapshots, durationMs: 10_000 });
    expect(reached.clustersRestored).toBe(1);
    expect(reached.promotedAfterSnapshot).toBeGreaterThan(0);
    expect(laterHistories).toHaveLength(1);
  },
);
