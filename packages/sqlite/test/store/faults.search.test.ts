// A crash, a full disk or a failing disk at every file operation. Afterwards the store has exactly
// the old or the new snapshot.

import { codeOf, type SnapshotStore } from "@quorate/contracts";
import { byDepth } from "@quorate/repo/depth";
import { describe, expect, test } from "vitest";
import {
  checkpoint,
  commit,
  digestLatest,
  digestOf,
  digestRead,
  filesOf,
  Machine,
  NEW,
  noSpace,
  numbersUpTo,
  randomOf,
  received,
  type State,
  type Step,
} from "./databases.ts";

/** How often each crash is repeated with other lost writes. */
const rounds = byDepth({ normal: 3, deepest: 30 });

type Scenario = { readonly name: string; readonly before: readonly Step[]; readonly step: Step };

const first = checkpoint(NEW, { pageCount: 4, changed: [1, 2, 3, 4] });
const shrunk = checkpoint(first.state, { pageCount: 2, changed: [] });
const after = (change: Parameters<typeof checkpoint>[1]) => checkpoint(first.state, change);
const scenarios: readonly Scenario[] = [
  { name: "the first checkpoint", before: [], step: first },
  { name: "a checkpoint in place", before: [first], step: after({ changed: [1, 3, 4] }) },
  {
    name: "a checkpoint that grows",
    before: [first],
    step: after({ pageCount: 7, changed: [1, 4, 5] }),
  },
  {
    name: "a checkpoint that shrinks",
    before: [first],
    step: after({ pageCount: 2, changed: [1] }),
  },
  {
    name: "a checkpoint that adds holes where pages were",
    before: [first, shrunk],
    step: checkpoint(shrunk.state, { pageCount: 4, changed: [] }),
  },
  { name: "a received snapshot", before: [first], step: received({ index: 5, pageCount: 3 }) },
  {
    name: "a checkpoint after a skipped install",
    before: [first, received({ index: 5, pageCount: 3 })],
    step: after({ index: 6, pageCount: 5, changed: [1, 5] }),
  },
];

async function prepare({ before }: Scenario, seed: number) {
  const machine = new Machine(randomOf(seed));
  const store = await machine.start();
  for (const step of before) await commit(store, step);
  return { machine, store, old: before.at(-1)?.state ?? NEW };
}

/** Returns the numbers 0 to N - 1 for the N operations that `work` needs. */
async function operationsOf(machine: Machine, work: () => Promise<unknown>) {
  const points: number[] = [];
  machine.onOperation(() => void points.push(points.length));
  await work();
  machine.onOperation(() => {});
  return points;
}

async function pointsOf(scenario: Scenario): Promise<readonly number[]> {
  const { machine, store } = await prepare(scenario, 0);
  return operationsOf(machine, () => commit(store, scenario.step));
}

/** Returns the code of the error, or "committed". */
async function attempt(store: SnapshotStore, step: Step): Promise<string> {
  return commit(store, step).then(
    () => "committed",
    (error: unknown) => String(codeOf(error)),
  );
}

/** Runs `check` at each point and in each round. A failure names both. */
async function atEach(
  points: readonly number[],
  roundCount: number,
  check: (point: number, seed: number) => Promise<void>,
): Promise<void> {
  for (const point of points) {
    for (const round of numbersUpTo(roundCount)) {
      await check(point, point * 1001 + round).catch((cause: unknown) => {
        throw new Error(`at operation ${point}, in round ${round}`, { cause });
      });
    }
  }
}

/** Starts the machine, and expects exactly one of the states. */
async function expectStartWithOneOf(machine: Machine, states: readonly State[]) {
  const store = machine.newStore();
  const index = (await store.load())?.index ?? 0;
  expect(states.map((state) => state.index)).toContain(index);
  const state = states.find((each) => each.index === index) ?? NEW;
  expect(await digestLatest(store)).toEqual(digestOf(state));
  expect(machine.hasPagesOf(state)).toBe(true);
  return { store, state };
}

/** Also shows that the next checkpoint is durable, and that its holes have no old bytes. */
async function expectOneOf(machine: Machine, states: readonly State[]): Promise<void> {
  const { store, state } = await expectStartWithOneOf(machine, states);
  const next = await commit(store, checkpoint(state, { pageCount: 8, changed: [8] }));
  await store.close();
  expect(machine.fileNames).toEqual(filesOf(state.generation));
  machine.restart({ losesPower: true });
  await expectStartWithOneOf(machine, [next]);
}

async function expectUsable(store: SnapshotStore, { old, step }: { old: State; step: Step }) {
  expect(await digestLatest(store)).toEqual(digestOf(old));
  await commit(store, step);
}

describe("a whole stream that a restore has put into the wrapped store", () => {
  const step = received({ index: 7, pageCount: 3 });

  async function restored(seed: number): Promise<Machine> {
    const machine = new Machine(randomOf(seed));
    const plain = machine.plainStore();
    await plain.load();
    await commit(plain, step);
    await plain.close();
    return machine;
  }

  test("becomes the database, even if the power fails at any step of the first start", async () => {
    const counted = await restored(0);
    const points = await operationsOf(counted, () => counted.start());
    await expectOneOf(await restored(0), [step.state]);

    await atEach(points, 2, async (point, seed) => {
      const machine = await restored(seed);
      machine.crashAfter(point);
      await machine.start().catch(() => undefined);
      machine.restart({ losesPower: true });
      await expectOneOf(machine, [step.state]);
    });
  });
});

function failAt(machine: Machine, point: number, error: Error): void {
  let count = 0;
  machine.onOperation(() => {
    count += 1;
    if (count === point + 1) throw error;
  });
}

function usageOf({ fileNames, database }: Machine) {
  return { fileNames, usedBytes: database.usedBytes };
}

describe.each(scenarios)("$name", (scenario) => {
  const { step } = scenario;

  async function crashed(point: number, seed: number) {
    const { machine, store, old } = await prepare(scenario, seed);
    machine.crashAfter(point);
    const outcome = await attempt(store, step);
    return { machine, allowed: outcome === "committed" ? [step.state] : [old, step.state] };
  }

  test("survives a loss of power at every operation", async () => {
    const points = await pointsOf(scenario);
    await atEach([...points, points.length], rounds, async (point, seed) => {
      const { machine, allowed } = await crashed(point, seed);
      machine.restart({ losesPower: true });
      await expectOneOf(machine, allowed);
    });
  });

  test("leaves no trace if it reports a full disk, at whichever operation", async () => {
    const outcomes = new Set<string>();
    await atEach(await pointsOf(scenario), 1, async (point, seed) => {
      const { machine, store, old } = await prepare(scenario, seed);
      const before = usageOf(machine);
      failAt(machine, point, noSpace());
      const outcome = await attempt(store, step);
      outcomes.add(outcome);
      const isFull = outcome === "QUORATE_STORAGE_FULL";
      expect(usageOf(machine)).toMatchObject(isFull ? before : {});
      if (isFull) await expectUsable(store, { old, step });
      await store.close();
      expect(machine.openFiles).toBe(0);
      machine.restart({ losesPower: true });
      const hasFailed = outcome === "QUORATE_STORAGE_FAILED";
      await expectOneOf(machine, hasFailed ? [old, step.state] : [step.state]);
    });
    // An error while a file is removed is ignored.
    outcomes.delete("committed");
    expect(outcomes).toEqual(new Set(["QUORATE_STORAGE_FULL", "QUORATE_STORAGE_FAILED"]));
  });

  test("stops the store if the disk fails at any operation", async () => {
    await atEach(await pointsOf(scenario), 1, async (point, seed) => {
      const { machine, store, old } = await prepare(scenario, seed);
      failAt(machine, point, Object.assign(new Error("broken"), { code: "EIO" }));
      const outcome = await attempt(store, step);
      expect(["committed", "QUORATE_STORAGE_FAILED"]).toContain(outcome);
      expect(await digestLatest(store).then(() => "committed", codeOf)).toBe(outcome);
      await store.close();
      expect(machine.openFiles).toBe(0);
      machine.restart({ losesPower: false });
      await expectOneOf(machine, [old, step.state]);
    });
  });

  test("survives a second crash at every operation of the recovery", async () => {
    // The first crash may also end only the process, and leave unsynced writes to the second.
    const restarted = async (point: number, seed: number) => {
      const { machine, allowed } = await crashed(point, seed);
      machine.restart({ losesPower: seed % 2 === 0 });
      return { machine, allowed };
    };
    await atEach(await pointsOf(scenario), Math.ceil(rounds / 3), async (point, seed) => {
      const probe = await restarted(point, seed);
      const secondPoints = await operationsOf(probe.machine, () => probe.machine.start());
      await atEach(secondPoints, 1, async (secondPoint) => {
        const { machine, allowed } = await restarted(point, seed);
        machine.crashAfter(secondPoint);
        await machine.start().catch(() => undefined);
        machine.restart({ losesPower: true });
        await expectStartWithOneOf(machine, allowed);
      });
    });
  });
});

test("the first start survives a crash at every operation", async () => {
  const probe = new Machine();
  const points = await operationsOf(probe, () => probe.start());
  await atEach(points, 2 * rounds, async (point, seed) => {
    const machine = new Machine(randomOf(seed));
    machine.crashAfter(point);
    await machine.start().catch(() => undefined);
    machine.restart({ losesPower: seed % 2 === 0 });
    await expectOneOf(machine, [NEW]);
  });
});

test("a disk of any size takes a checkpoint or rejects it, even with an open reader", async () => {
  const step = after({ pageCount: 5, changed: [1, 3, 5] });
  const outcomes = new Set<string>();
  for (let freeBytes = 0; freeBytes < 24_000; freeBytes += 1000) {
    const { machine, store } = await prepare({ name: "", before: [first], step }, 0);
    const reader = await store.openLatest();
    machine.database.capacityBytes = machine.database.usedBytes + freeBytes;
    const outcome = await attempt(store, step);
    const read = await digestRead(reader).catch(codeOf);
    const isStale = read === "QUORATE_SNAPSHOT_STALE";
    outcomes.add(`${outcome}, ${isStale ? "reader stale" : "reader intact"}`);
    expect([digestOf(first.state), "QUORATE_SNAPSHOT_STALE"]).toContainEqual(read);
    const expected = outcome === "committed" ? step.state : first.state;
    expect(await digestLatest(store)).toEqual(digestOf(expected));
    await reader?.close();
    expect(machine.fileNames).toEqual(filesOf(0));
  }
  expect([...outcomes]).toEqual([
    "QUORATE_STORAGE_FULL, reader intact",
    "committed, reader stale",
    "committed, reader intact",
  ]);
});
