// Tests that `withSnapshots` satisfies the durable state machine contract without ever holding a
// whole snapshot in memory.

import { durableStateMachineConformance } from "@quorate/conformance";
import {
  QuorateError,
  type SnapshotStore,
  type StateMachine,
  type StoredSnapshot,
  systemClock,
} from "@quorate/contracts";
import { type MemoryDisk, memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { describe, expect, test } from "vitest";
import { withSnapshots } from "../../src/snapshots/with-snapshots.ts";
import { WordList, word } from "../support/cluster.ts";

/**
 * Returns a store that calls `step` just before and after it replaces its snapshot, so that the
 * test can simulate a crash at either point.
 */
function crashingStore(disk: MemoryDisk, step: () => void): SnapshotStore {
  const set = (target: MemoryDisk, key: string, value: unknown): boolean => {
    step();
    Reflect.set(target, key, value);
    step();
    return true;
  };
  return memorySnapshotStore(new Proxy(disk, { set }));
}

durableStateMachineConformance(
  { describe, test },
  {
    name: "a StateMachine with snapshots",
    newLocation: () => memoryDisk(),
    open: (disk, step) =>
      withSnapshots(new WordList(), { store: crashingStore(disk, step), clock: systemClock }),
    losePower: () => {},
    cannotKill: "its snapshots are in memory",
    command: (random) => word(`${Math.floor(random() * 100)}`),
    queries: ["all" as const],
  },
);

const CHUNK_BYTES = 64 * 1024;
const CHUNKS = 16;

const positionAt = (index: number) => ({
  clusterId: "cluster",
  index,
  term: 1,
  configuration: { voters: ["a"], learners: [] },
});

/**
 * Creates a state machine with a large snapshot that records each step in `done`. Use `changes` to
 * override its methods.
 */
async function largeState(changes: Partial<StateMachine<never, never, never>> = {}) {
  const done: string[] = [];
  const store = memorySnapshotStore();
  await store.load();
  const snapshot = (): Iterable<Uint8Array> => {
    let made = 0;
    const iterator: Iterator<Uint8Array> = {
      next: () =>
        made++ < CHUNKS ? { value: new Uint8Array(CHUNK_BYTES) } : { done: true, value: undefined },
      return: () => ({ done: true, value: done.push("release") }),
    };
    return { [Symbol.iterator]: () => iterator };
  };
  const restore = async (chunks: AsyncIterable<Uint8Array>): Promise<void> => {
    for await (const chunk of chunks) done.push(`${chunk.byteLength / 1024} KiB`);
  };
  const defer = (work: () => void): void => {
    done.push("turn");
    setImmediate(work);
  };
  const clock = { now: () => 0, wallTime: () => 0, schedule: () => () => {}, defer };
  const inner = { apply: () => [], query: () => undefined, snapshot, restore, ...changes };
  return { machine: withSnapshots(inner, { store, clock }), store, done };
}

async function receive(store: SnapshotStore, index: number): Promise<StoredSnapshot> {
  const writer = await store.create(positionAt(index));
  await writer.write(new Uint8Array(1024));
  return writer.commit();
}

test("install() restores in chunks and yields to the event loop between them", async () => {
  const { machine, done } = await largeState();
  const stored = await machine.persist(positionAt(1));
  done.length = 0;
  await machine.install(stored);
  expect(done.join()).toBe("256 KiB,turn,256 KiB,turn,256 KiB,turn,256 KiB");
});

test("install() aborts a running persist() before restoring", async () => {
  const { machine, store, done } = await largeState();
  const persisted = rejectionOf(machine.persist(positionAt(1)));
  await machine.install(await receive(store, 5));
  expect(done.filter((step) => step !== "turn")).toEqual(["release", "1 KiB"]);
  expect(await persisted).toMatchObject({ code: "QUORATE_SNAPSHOT_STALE" });
});

test("a rejected persist() releases the state even if it hasn't read any chunks", async () => {
  const { machine, store, done } = await largeState();
  await receive(store, 5);
  await rejectionOf(machine.persist(positionAt(1)));
  expect(done).toEqual(["release"]);
});

test.each([
  [new QuorateError({ code: "QUORATE_BUSY", message: "own" }), "QUORATE_BUSY"],
  [new Error("plain"), "QUORATE_SNAPSHOT_FAILED"],
])("%s from snapshot() or restore() is reported as %s", async (error, code) => {
  const fail = (): never => {
    throw error;
  };
  const { machine, store } = await largeState({ snapshot: fail, restore: fail });
  expect(await rejectionOf(machine.persist(positionAt(1)))).toMatchObject({ code });
  expect(await rejectionOf(machine.install(await receive(store, 5)))).toMatchObject({ code });
});

test("install() fails if the store fails, even if restore() catches the error", async () => {
  const { machine, store } = await largeState({
    async restore(chunks) {
      await store.close();
      await rejectionOf(chunks[Symbol.asyncIterator]().next());
    },
  });
  const installed = machine.install(await receive(store, 5));
  expect(await rejectionOf(installed)).toMatchObject({ code: "QUORATE_CLOSED" });
});

test("a snapshot() generator captures the state before the next command is applied", async () => {
  const captured: string[][] = [];
  const list = new WordList();
  function* snapshot() {
    captured.push([...list.words]);
    yield word("chunk");
  }
  const store = memorySnapshotStore();
  await store.load();
  const machine = withSnapshots(Object.assign(list, { snapshot }), { store, clock: systemClock });

  const persisting = machine.persist(positionAt(1));
  await machine.apply([{ index: 2, term: 1, data: word("later") }]);
  await persisting;

  expect(captured).toEqual([[]]);
});
