// Tests that a node keeps working while it snapshots a large state, and that log compaction
// respects both the entry limit and the byte limit.
import { buffer } from "node:stream/consumers";
import type { Clock, CommittedCommand, SnapshotContent, StateMachine } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import type { SnapshotOptions } from "../../src/index.ts";
import { TestCluster, type TestNode, WordList, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

const CHUNK_BYTES = 64 * 1024;

/**
 * A state machine that counts commands and produces a snapshot with many chunks. It records each
 * step in `done`, so that tests can check how the steps interleave.
 */
class LargeState implements StateMachine<"all", readonly string[], number> {
  readonly zeroCopy = true;
  readonly #chunks: number;
  readonly done: string[] = [];
  #count = 0;

  constructor(chunks: number) {
    this.#chunks = chunks;
  }

  apply(batch: readonly CommittedCommand[]): readonly number[] {
    this.done.push(...batch.map(() => "apply"));
    return batch.map(() => (this.#count += 1));
  }

  query(): readonly string[] {
    return [`${this.#count}`];
  }

  snapshot(): SnapshotContent {
    return this.#chunksAsOf(this.#count);
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const snapshot = await buffer(chunks);
    this.#count = snapshot[0] ?? 0;
  }

  *#chunksAsOf(count: number): Generator<Uint8Array> {
    try {
      for (let made = 0; made < this.#chunks; made += 1) {
        this.done.push("chunk");
        yield new Uint8Array(CHUNK_BYTES).fill(count);
      }
    } finally {
      this.done.push("end");
    }
  }
}

async function startLeader(
  snapshots: Omit<SnapshotOptions, "store">,
  stateMachine = new WordList(),
): Promise<TestNode> {
  return startWith(snapshots, stateMachine);
}

async function startWith(
  snapshots: Omit<SnapshotOptions, "store">,
  stateMachine: StateMachine<"all", readonly string[], number>,
  clock?: Clock,
): Promise<TestNode> {
  cluster = new TestCluster(1);
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  await cluster.start("n1", {
    stateMachine,
    snapshots: { store, ...snapshots },
    ...(clock && { clock }),
  });
  return cluster.node(await cluster.elect());
}

/** Applies one command after the initial snapshot, so that the next snapshot has a new index. */
async function passFirstSnapshot(leader: TestNode, machine: LargeState): Promise<void> {
  await cluster.clock.settle(leader.propose(word("x")));
  await cluster.clock.run(20);
  machine.done.length = 0;
}

/** Proposes commands one at a time until `isEnough` returns true. */
async function keepWriting(leader: TestNode, isEnough: () => boolean): Promise<void> {
  while (!isEnough()) await leader.propose(word("x"));
}

test("writes continue during a large snapshot, which reads one chunk per loop turn", async () => {
  const chunks = 50;
  const machine = new LargeState(chunks);
  const turns = new Macrotasks();
  const leader = await startWith({ everyEntries: 10_000 }, machine, turns);
  await passFirstSnapshot(leader, machine);
  turns.areReal = true;
  const taken = leader.takeSnapshot();
  const written = keepWriting(leader, () => machine.done.includes("end"));
  const longest = await mostChunksInOneTurn(machine);
  await Promise.all([taken, written]);
  const during = machine.done.slice(machine.done.indexOf("chunk"), machine.done.indexOf("end"));
  expect(during.filter(isChunk)).toHaveLength(chunks);
  expect(during.length - chunks, "writes in the meantime").toBeGreaterThan(chunks / 10);
  expect(longest).toBe(1);
});

/**
 * Wraps the cluster's virtual clock so that deferred work can run in real event loop turns. This
 * lets all pending promises settle between one turn and the next.
 */
class Macrotasks implements Clock {
  areReal = false;
  now = (): number => cluster.clock.now();
  wallTime = (): number => cluster.clock.wallTime();
  schedule = (atMs: number, callback: () => void): (() => void) =>
    cluster.clock.schedule(atMs, callback);
  defer = (callback: () => void): void => {
    if (this.areReal) setImmediate(callback);
    else cluster.clock.defer(callback);
  };
}

async function mostChunksInOneTurn(machine: LargeState): Promise<number> {
  let most = 0;
  for (let before = 0; !machine.done.includes("end");) {
    await new Promise((resolve) => setImmediate(resolve));
    const now = machine.done.filter(isChunk).length;
    most = Math.max(most, now - before);
    before = now;
  }
  return most;
}

function isChunk(what: string): boolean {
  return what === "chunk";
}

test("a snapshot captures the state when it started, ignoring later writes", async () => {
  const machine = new LargeState(20);
  const leader = await startWith({ everyEntries: 10_000 }, machine);
  await passFirstSnapshot(leader, machine);
  const taken = leader.takeSnapshot();
  const written = keepWriting(leader, () => machine.done.includes("end"));
  await cluster.clock.run(20);
  await written;
  const position = await taken;
  const stored = cluster.disks.get("n1")?.snapshot;
  expect(stored?.stored).toMatchObject({ ...position, sizeBytes: 20 * CHUNK_BYTES });
  expect(new Set(stored?.content)).toEqual(new Set([1]));
});

test("a snapshot that's requested while another is running is taken afterwards", async () => {
  const machine = new LargeState(5);
  const leader = await startWith({ everyEntries: 10_000 }, machine);
  await passFirstSnapshot(leader, machine);
  const first = leader.takeSnapshot();
  const proposed = leader.propose(word("x"));
  const second = leader.takeSnapshot();
  await cluster.clock.run(20);
  await proposed;
  expect((await first)?.index).toBe(2);
  expect((await second)?.index).toBe(3);
  const between = machine.done.slice(machine.done.indexOf("end") + 1);
  expect(machine.done.slice(0, machine.done.indexOf("end")).filter(isChunk)).toHaveLength(5);
  expect(between.filter(isChunk)).toHaveLength(5);
});

test("the node stops with QUORATE_SNAPSHOT_FAILED if snapshot() throws", async () => {
  const broken = new WordList();
  const leader = await startLeader({ everyEntries: 5 }, broken);
  broken.snapshot = (): Uint8Array => {
    throw new Error("out of ideas");
  };
  const events = leader.events();
  const proposals = Promise.allSettled(Array.from({ length: 10 }, () => leader.propose(word("x"))));
  await cluster.clock.run(20);
  await proposals;
  expect(leader.currentStatus().state).toBe("failed");
  const failure = await rejectionOf(leader.propose(word("y")));
  expect(failure).toMatchObject({
    message: expect.stringMatching(/failed to take a snapshot: out of ideas/),
  });
  for await (const event of events) {
    if (event.type !== "failed") continue;
    expect(event.code).toBe("QUORATE_SNAPSHOT_FAILED");
    break;
  }
});

test("a failed snapshot write releases the state and discards the partial snapshot", async () => {
  const machine = new LargeState(20);
  cluster = new TestCluster(1);
  const store = memorySnapshotStore(cluster.disks.get("n1"));
  const create: typeof store.create = async (position) => {
    const writer = await store.create(position);
    if (position.index === 1) return writer;
    writer.write = () => Promise.reject(new Error("disk full"));
    writer.abort = async () => void machine.done.push("aborted");
    return writer;
  };
  const rejecting = {
    load: () => store.load(),
    create,
    openLatest: () => store.openLatest(),
    close: () => store.close(),
  };
  await cluster.start("n1", { stateMachine: machine, snapshots: { store: rejecting } });
  const leader = cluster.node(await cluster.elect());
  await passFirstSnapshot(leader, machine);
  const taken = rejectionOf(leader.takeSnapshot());
  await cluster.clock.run(5);
  expect(await taken).toMatchObject({ message: "disk full" });
  expect(machine.done).toEqual(["chunk", "end", "aborted"]);
});

test("the log keeps at most retainBytes after a snapshot", async () => {
  const leader = await startLeader({ everyEntries: 32, retainBytes: 2 ** 19 });
  const stored = () => cluster.disks.get("n1")?.snapshot?.stored.index ?? 0;
  await write(leader, 40, "x".repeat(2 ** 15));
  expect(stored()).toBeGreaterThanOrEqual(32);
  const { firstIndex } = leader.currentStatus();
  const tailBytes = (stored() - firstIndex + 1) * 2 ** 15;
  expect(tailBytes).toBeLessThanOrEqual(2 ** 19);
  expect(tailBytes).toBeGreaterThan(2 ** 18);
});

test("a log of small entries is compacted based on everyEntries and retainEntries", async () => {
  const leader = await startLeader({ everyEntries: 30, retainEntries: 10, retainBytes: 2 ** 19 });
  const stored = () => cluster.disks.get("n1")?.snapshot?.stored.index ?? 0;
  await write(leader, 40);
  const first = stored();
  expect(first).toBeGreaterThanOrEqual(30);
  expect(leader.currentStatus().firstIndex).toBe(first - 10 + 1);
  await write(leader, 20);
  expect(stored()).toBe(first);
  await write(leader, 20);
  expect(stored()).toBeGreaterThanOrEqual(first + 30);
});

async function write(leader: TestNode, count: number, text = "x"): Promise<void> {
  const proposals = Array.from({ length: count }, () => leader.propose(word(text)));
  await cluster.clock.run(20);
  await Promise.all(proposals);
}
