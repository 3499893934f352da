// Tests that a node keeps working while its state machine is asynchronously applying commands or
// installing a snapshot, and that it never exposes a partially updated state.

import type { CommittedCommand } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import { withSnapshots } from "../../src/snapshots/with-snapshots.ts";
import { TestCluster, type TestOptions, WordList, word } from "../support/cluster.ts";

let cluster: TestCluster;
const machines = new Map<string, SlowWords>();

afterEach(async () => {
  for (const machine of machines.values()) machine.resume();
  await cluster.close();
  const overlaps = [...machines.values()].flatMap((machine) => machine.overlaps);
  machines.clear();
  if (overlaps.length > 0) throw new Error(`the node called ${overlaps.join(", ")}`);
});

/** A word list whose `apply()` and `restore()` calls don't finish until the test lets them. */
class SlowWords {
  readonly list = new WordList();
  /** Records any call that the node makes while another is still running, which would be a bug. */
  readonly overlaps: string[] = [];
  running: string | undefined;
  /** `apply()` and `restore()` await this before they return, so tests replace it to stall them. */
  wait = (): Promise<void> => Promise.resolve();
  resume = (): void => {};

  hold(): void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.wait = () => promise;
    this.resume = resolve;
  }

  apply(batch: readonly CommittedCommand[]): Promise<readonly number[]> {
    return this.#slowly("apply", async () => this.list.apply(batch));
  }

  restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    return this.#slowly("restore", () => this.list.restore(chunks));
  }

  query(): readonly string[] {
    this.#note("query");
    return this.list.query();
  }

  snapshot(): Uint8Array {
    this.#note("snapshot");
    return this.list.snapshot();
  }

  async #slowly<Value>(call: string, work: () => Promise<Value>): Promise<Value> {
    this.#note(call);
    this.running = call;
    const value = await work();
    await this.wait();
    this.running = undefined;
    return value;
  }

  #note(call: string): void {
    if (this.running !== undefined) this.overlaps.push(`${call} during ${this.running}`);
  }
}

async function start(id: string, options: TestOptions = {}) {
  const machine = new SlowWords();
  machines.set(id, machine);
  const store = memorySnapshotStore(cluster.disks.get(id));
  const node = await cluster.start(id, {
    stateMachine: withSnapshots(machine, { store, clock: cluster.clock }),
    snapshots: { retainEntries: 0 },
    onEvent: () => {},
    ...options,
  });
  return { id, node, machine };
}

/** Starts a three-node cluster and returns its members by role. */
async function startThree(options: TestOptions = {}) {
  cluster = new TestCluster(3);
  const members = [];
  for (const id of cluster.ids) members.push(await start(id, options));
  const leaderId = await cluster.elect();
  await cluster.clock.run(100);
  const leader = members.find(({ id }) => id === leaderId);
  const [follower, other] = members.filter(({ id }) => id !== leaderId);
  if (!leader || !follower || !other) throw new Error("a member is missing");
  return { leader, follower, other };
}

async function after<Value>(ms: number, promise: Promise<Value>): Promise<Value> {
  const [value] = await Promise.all([promise, cluster.clock.run(ms)]);
  return value;
}

describe("while a batch is being applied", () => {
  test("the leader keeps leading and committing, and responds after the batch", async () => {
    const { leader, follower } = await startThree();
    const { term, lastApplied } = leader.node.currentStatus();
    leader.machine.hold();
    const first = leader.node.propose(word("a"));
    await cluster.clock.run(20);
    const second = leader.node.propose(word("b"));
    await cluster.clock.run(2_000);
    expect(leader.node.currentStatus()).toMatchObject({ role: "leader", term, lastApplied });
    expect(follower.machine.list.words).toEqual(["a", "b"]);
    leader.machine.resume();
    expect(await after(10, Promise.all([first, second]))).toMatchObject([
      { result: 1 },
      { result: 2 },
    ]);
  });

  test.each(["stale", "lease", "linearizable"] as const)(
    "a %s read waits, but isn't starved by constant writes",
    async (consistency) => {
      const { leader } = await startThree();
      const { clock } = cluster;
      await clock.settle(leader.node.query("all"));
      leader.machine.wait = () => new Promise((end) => void clock.schedule(clock.now() + 5, end));
      const results: unknown[] = [];
      for (let ms = 0; ms < 40; ms += 1) {
        leader.node.propose(word("a")).catch(() => {});
        if (ms === 12) void leader.node.query("all", { consistency }).then((a) => results.push(a));
        await clock.run(1);
      }
      expect(results).toMatchObject([{ consistency }]);
      await clock.run(20);
    },
  );

  test("a lease read waits for the entries that were committed when it started", async () => {
    const { leader } = await startThree();
    await cluster.clock.settle(leader.node.query("all"));
    leader.machine.hold();
    leader.node.propose(word("a")).catch(() => {});
    await cluster.clock.run(10);
    const read = leader.node.query("all", { consistency: "lease" });
    cluster.isolate(leader.id);
    await cluster.clock.run(100);
    leader.machine.resume();
    expect(await after(5, read)).toMatchObject({ result: ["a"], consistency: "lease" });
  });

  test("a read with maxAgeMs waits for the backlog, even between two batches", async () => {
    const { leader, follower } = await startThree();
    follower.machine.hold();
    await after(100, leader.node.propose(word("a")));
    await after(500, leader.node.propose(word("b")));
    const first = follower.node.query("all", { consistency: "stale" });
    const second = first.then(() =>
      follower.node.query("all", { consistency: "stale", maxAgeMs: 400 }),
    );
    follower.machine.resume();
    expect((await first).result).toEqual(["a"]);
    expect((await after(20, second)).result).toEqual(["a", "b"]);
  });

  test("pending reads are limited in number and can time out", async () => {
    const { leader } = await startThree({ limits: { maxPendingReads: 1 } });
    leader.machine.hold();
    leader.node.propose(word("a")).catch(() => {});
    await cluster.clock.run(20);
    const read = () =>
      rejectionOf(leader.node.query("all", { consistency: "stale", timeoutMs: 50 }));
    expect(await after(100, Promise.all([read(), read()]))).toMatchObject([
      { code: "QUORATE_READ_TIMEOUT" },
      { code: "QUORATE_BUSY" },
    ]);
  });

  test("the leader rejects proposals until a large backlog has drained", async () => {
    const { leader } = await startThree({
      limits: { maxUncommittedBytes: 2_000, maxCommandBytes: 1_000 },
    });
    const propose = () => leader.node.propose(new Uint8Array(1_000));
    leader.machine.hold();
    for (let count = 0; count < 5; count += 1) {
      propose().catch(() => {});
      await cluster.clock.run(10);
    }
    expect(await rejectionOf(propose())).toMatchObject({ code: "QUORATE_BUSY" });
    leader.machine.resume();
    await cluster.clock.run(10);
    expect(await after(10, propose())).toMatchObject({ result: 6 });
  });

  test("a snapshot waits for the batch and includes it", async () => {
    const { leader } = await startThree();
    leader.machine.hold();
    const proposed = leader.node.propose(word("a"));
    await cluster.clock.run(20);
    const taken = leader.node.takeSnapshot();
    leader.machine.resume();
    expect((await after(20, taken))?.index).toBe((await proposed).index);
  });

  test("close rejects pending calls, but waits for the batch before closing stores", async () => {
    const { leader } = await startThree();
    leader.machine.hold();
    const proposed = rejectionOf(leader.node.propose(word("a")));
    await cluster.clock.run(20);
    const taken = rejectionOf(leader.node.takeSnapshot());
    const closed = leader.node.close({ timeoutMs: 0 }).then(() => leader.machine.running);
    expect(await proposed).toMatchObject({ code: "QUORATE_CLOSED", outcome: "unknown" });
    expect(await taken).toMatchObject({ code: "QUORATE_CLOSED" });
    await cluster.clock.run(20);
    leader.machine.resume();
    expect(await closed).toBeUndefined();
  });

  test("a rejected apply() stops the node with an error that names the commands", async () => {
    const { leader } = await startThree();
    leader.machine.wait = () => Promise.reject(new Error("no space"));
    expect(await after(20, rejectionOf(leader.node.propose(word("a"))))).toMatchObject({
      code: "QUORATE_APPLY_FAILED",
      message: expect.stringMatching(/threw: no space.*"a"/),
    });
  });
});

/**
 * Partitions a member, then has the leader commit "a" and compact its log, so that the member can
 * only catch up from a snapshot.
 */
async function leaveBehind(id: string) {
  cluster.isolate(id);
  await cluster.clock.run(1_000);
  const leader = cluster.node(await cluster.elect());
  await after(20, leader.propose(word("a")));
  const position = await after(20, leader.takeSnapshot());
  return { leader, index: position?.index };
}

/** Returns a follower that's stalled partway through installing a snapshot that contains "a". */
async function installing() {
  const { follower } = await startThree();
  const { lastApplied } = follower.node.currentStatus();
  const { leader, index } = await leaveBehind(follower.id);
  follower.machine.hold();
  cluster.network.heal();
  await cluster.clock.run(1_000);
  expect(follower.machine.running).toBe("restore");
  return { ...follower, leader, index, lastApplied };
}

describe("while a snapshot is being installed", () => {
  test("the status shows the old state, and new entries and reads have to wait", async () => {
    const { node, machine, leader, index, lastApplied } = await installing();
    const { index: commitIndex } = await after(100, leader.propose(word("b")));
    const incomingSnapshot = { index };
    expect(node.currentStatus()).toMatchObject({ lastApplied, commitIndex, incomingSnapshot });
    const read = node.query("all", { consistency: "stale" });
    machine.resume();
    expect(await after(20, read)).toMatchObject({ index, result: ["a"] });
    expect(node.currentStatus()).toMatchObject({
      lastApplied: commitIndex,
      incomingSnapshot: undefined,
    });
  });

  test("a newer snapshot waits and is installed next", async () => {
    const { id, node, machine } = await installing();
    const { index } = await leaveBehind(id);
    cluster.network.heal();
    await cluster.clock.run(1_000);
    machine.resume();
    await cluster.clock.run(1_500);
    expect(node.currentStatus().lastApplied).toBe(index);
    expect(machine.list.words).toEqual(["a", "a"]);
  });

  test("the node can become leader, and serves requests after the install", async () => {
    const { id, node, machine, leader } = await installing();
    await after(100, leader.transferLeadership(id));
    const proposed = node.propose(word("b"));
    const read = node.query("all");
    await cluster.clock.run(500);
    machine.resume();
    expect(await after(20, proposed)).toMatchObject({ result: 2 });
    expect((await read).result).toContain("a");
  });

  test("a node that is closed restarts from that snapshot", async () => {
    const { id, node } = await installing();
    await node.close({ timeoutMs: 0 });
    expect((await start(id)).machine.list.words).toEqual(["a"]);
  });

  test("a failed restore() stops the node", async () => {
    const { follower } = await startThree();
    await leaveBehind(follower.id);
    follower.machine.wait = () => Promise.reject(new Error("unknown format"));
    cluster.network.heal();
    await cluster.clock.run(1_000);
    expect(await rejectionOf(follower.node.query("all"))).toMatchObject({
      code: "QUORATE_SNAPSHOT_FAILED",
    });
  });

  test("a running batch finishes first, and covered proposals end as unknown", async () => {
    const { leader: old } = await startThree();
    const options = { timeoutMs: 60_000 };
    old.machine.hold();
    const first = old.node.propose(word("x"), options).catch(() => {});
    await cluster.clock.run(20);
    const second = rejectionOf(old.node.propose(word("y"), options));
    await cluster.clock.run(20);
    await leaveBehind(old.id);
    cluster.network.heal();
    await cluster.clock.run(1_000);
    expect(old.machine.running).toBe("apply");
    old.machine.resume();
    await after(20, first);
    expect(await second).toMatchObject({ outcome: "unknown" });
    expect(old.machine.list.words).toEqual(["x", "y", "a"]);
  });
});

test("a durable log retains more entries when the snapshot is large", async () => {
  cluster = new TestCluster(1);
  const storage = cluster.storage("n1");
  const supports = { ...storage.supports, durable: true };
  const { node, machine } = await start("n1", { storage: { ...storage, supports }, snapshots: {} });
  await cluster.elect();
  machine.list.snapshot = () => new Uint8Array(10_100 * 1024);
  await after(50, Promise.all(Array.from({ length: 10_200 }, () => node.propose(word("a")))));
  await after(50, node.takeSnapshot());
  const { firstIndex, lastIndex } = node.currentStatus();
  expect(lastIndex - firstIndex + 1).toBe(10_100);
});

test("a node refuses to start without a state machine", async () => {
  cluster = new TestCluster(1);
  const starting = cluster.start("n1", { stateMachine: undefined as never });
  await expect(starting).rejects.toThrow("stateMachine must be a state machine with the methods");
});

test("snapshots.store is rejected if the state machine is durable", async () => {
  cluster = new TestCluster(1);
  const stateMachine = withSnapshots(new SlowWords(), { store: undefined, clock: cluster.clock });
  const starting = cluster.start("n1", {
    stateMachine,
    snapshots: { store: memorySnapshotStore() },
  });
  await expect(starting).rejects.toThrow("snapshots.store must be omitted");
});

test("an asynchronous state machine works without a wrapper", async () => {
  cluster = new TestCluster(1);
  const node = await cluster.start("n1", { stateMachine: new SlowWords() });
  await cluster.clock.run(1000);
  const proposed = node.propose(word("a"));
  await cluster.clock.run(100);
  expect(await proposed).toMatchObject({ result: 1 });
});
