// Tests what happens when a store is replaced by an outdated copy of its data, such as a restored backup
// or a reverted VM. The copy isn't corrupt, but it's missing the node's later votes and log
// entries.
import { memoryDisk } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import { membersOf, TestCluster, word, WordList } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

async function write(text: string): Promise<void> {
  const written = cluster.node(await cluster.elect()).propose(word(text));
  await cluster.clock.run(50);
  await written;
}

function copyOf(id: string) {
  return structuredClone(cluster.disks.get(id));
}

async function restart(id: string, copy?: ReturnType<typeof copyOf>): Promise<WordList> {
  await cluster.node(id).close({ timeoutMs: 0 });
  if (copy !== undefined) cluster.disks.set(id, copy);
  const machine = new WordList();
  await cluster.start(id, { stateMachine: machine });
  return machine;
}

/**
 * Runs a scenario that would lose a write if the older copy went undetected, and checks that n2
 * stops instead. Returns n3's state machine.
 *
 * n1 and n2 acknowledge a write while n3 is down. Then n1 stops, n2 is rolled back to `copy` and n3
 * returns, so n2 and n3 could form a majority that's missing the write.
 */
async function loseWriteUnless(copy: ReturnType<typeof copyOf>): Promise<WordList> {
  await cluster.node("n3").close({ timeoutMs: 0 });
  await write("acknowledged");
  await cluster.node("n1").close({ timeoutMs: 0 });
  await restart("n2", copy);
  const machine = await restart("n3");
  await cluster.clock.run(5_000);
  expect(cluster.node("n2").currentStatus()).toMatchObject({ state: "failed" });
  expect(cluster.node("n2").explain()).toContain("outdated copy of its data");
  expect(cluster.node("n3").currentStatus().leaderId).toBeUndefined();
  await restart("n1");
  await write("later");
  return machine;
}

test("a copy from before the last restart stops before voting, so no write is lost", async () => {
  cluster = await TestCluster.started(3);
  await write("first");
  await cluster.node("n2").close({ timeoutMs: 0 });
  const copy = copyOf("n2");
  await restart("n2");
  await cluster.clock.run(1_000);
  const machine = await loseWriteUnless(copy);
  expect(machine.words).toEqual(["first", "acknowledged", "later"]);
});

test("a copy of a running node is detected if the node ran for over a minute longer", async () => {
  cluster = await TestCluster.started(3);
  await write("first");
  const copy = copyOf("n2");
  await cluster.clock.run(61_000);
  const machine = await loseWriteUnless(copy);
  expect(machine.words).toEqual(["first", "acknowledged", "later"]);
});

test("an older copy is still detected after several restarts in isolation", async () => {
  cluster = await TestCluster.started(3);
  await write("first");
  const copy = copyOf("n2");
  await restart("n2");
  await cluster.clock.run(1_000);
  cluster.isolate("n2");
  await restart("n2", copy);
  for (let start = 0; start < 5; start += 1) {
    await cluster.clock.run(61_000);
    await restart("n2");
  }
  expect(cluster.node("n2").currentStatus().state).toBe("running");
  cluster.network.heal();
  await cluster.clock.run(2_000);
  expect(cluster.node("n2").currentStatus().state).toBe("failed");
});

test("a restart isn't mistaken for an older copy, even if the peers missed it", async () => {
  cluster = await TestCluster.started(3);
  await write("first");
  for (const isAlone of [true, false, true, true, false]) {
    if (isAlone) cluster.isolate("n2");
    else cluster.network.heal();
    await restart("n2");
    await cluster.clock.run(500);
  }
  cluster.network.heal();
  await write("second");
  expect([...cluster.nodes.values()].map((node) => node.currentStatus().state)).toEqual([
    "running",
    "running",
    "running",
  ]);
});

/** Stops a node and replaces its disk with `copy`, which defaults to an empty disk. */
async function replaceDisk(id: string, copy = memoryDisk()): Promise<void> {
  await cluster.node(id).close({ timeoutMs: 0 });
  cluster.disks.set(id, copy);
}

/**
 * Copies a node's store, then restarts the node so that every reachable peer sees a later
 * generation than the copy's.
 */
async function olderCopyOf(id: string) {
  const copy = copyOf(id);
  await restart(id);
  await cluster.clock.run(1_000);
  return copy;
}

function cut(one: string, other: string): void {
  cluster.network.cut({ from: one, to: other });
  cluster.network.cut({ from: other, to: one });
}

async function stop(...ids: readonly string[]): Promise<void> {
  for (const id of ids) await cluster.node(id).close({ timeoutMs: 0 });
}

function statusOf(id: string) {
  return cluster.node(id).currentStatus();
}

/** Waits for a leader and returns the words in its state machine. */
async function wordsOfLeader(): Promise<readonly string[]> {
  const words = cluster.node(await cluster.elect()).query("all");
  await cluster.clock.run(50);
  return (await words).result;
}

describe("an older copy that has been detected", () => {
  test("stays stopped even after more restarts than its run history can hold", async () => {
    cluster = await TestCluster.started(3);
    await write("first");
    await restart("n2", await olderCopyOf("n2"));
    for (let start = 0; start < 70; start += 1) {
      await cluster.clock.run(100);
      await restart("n2").catch(() => undefined);
    }
    await cluster.clock.run(100);
    expect(statusOf("n2").state).not.toBe("running");
    expect(await rejectionOf(restart("n2"))).toMatchObject({ code: "QUORATE_STORE_OUTDATED" });
  });

  test("stays stopped when the only peer that detected it is down", async () => {
    cluster = await TestCluster.started(3);
    await write("first");
    await stop("n3");
    const copy = await olderCopyOf("n2");
    await write("acknowledged");
    await restart("n2", copy);
    await cluster.clock.run(100);
    await stop("n1");
    await restart("n3");
    await restart("n2").catch(() => undefined);
    await cluster.clock.run(5_000);
    await restart("n1");
    expect(await wordsOfLeader()).toEqual(["first", "acknowledged"]);
  });
});

describe("when some peers haven't seen the later generation", () => {
  test("an empty peer neither elects an older copy nor is readmitted by it", async () => {
    cluster = await TestCluster.started(3);
    await write("first");
    const copy = await olderCopyOf("n2");
    await write("acknowledged");
    await stop("n1");
    await replaceDisk("n3");
    await restart("n2", copy);
    await restart("n3");
    await cluster.clock.run(5_000);
    expect(statusOf("n2")).toMatchObject({ state: "running", leaderId: undefined });
    expect(statusOf("n3")).toMatchObject({ state: "running", lastIndex: 0 });
  });

  test("a readmitted peer learns the generation on contact and detects the copy", async () => {
    cluster = await TestCluster.started(3);
    await write("first");
    const copy = await olderCopyOf("n2");
    await replaceDisk("n3");
    await restart("n3");
    await cluster.clock.run(5_000);
    const machine = await loseWriteUnless(copy);
    expect(machine.words).toEqual(["first", "acknowledged", "later"]);
  });

  test("two older copies out of five accept each other but can't elect a leader", async () => {
    cluster = await TestCluster.started(5);
    await write("first");
    const first = copyOf("n1");
    const second = await olderCopyOf("n2");
    await olderCopyOf("n1");
    await write("acknowledged");
    await stop(...cluster.ids);
    await restart("n1", first);
    await restart("n2", second);
    await cluster.clock.run(5_000);
    for (const id of ["n1", "n2"]) {
      expect(statusOf(id)).toMatchObject({ state: "running", leaderId: undefined });
    }
    for (const id of ["n3", "n4", "n5"]) await restart(id);
    expect(await wordsOfLeader()).toEqual(["first", "acknowledged"]);
    expect(["n1", "n2"].map((id) => statusOf(id).state)).toEqual(["failed", "failed"]);
  });
});

// These known limitations are documented in docs/operate/disks.md.
describe("an older copy goes undetected and an acknowledged write is lost", () => {
  test("if a peer has been down since the copy was made (two leaders in one term)", async () => {
    cluster = await TestCluster.started(3);
    await write("first");
    await stop(...cluster.ids);
    const copy = copyOf("n2");
    for (const id of ["n1", "n2"]) await restart(id);
    await write("acknowledged");
    const { term } = statusOf("n1");
    await stop("n1");
    await restart("n2", copy);
    await restart("n3");
    expect(await wordsOfLeader()).toEqual(["first"]);
    expect(statusOf("n3").term).toBe(term);
  });

  test("if a peer was readmitted without ever reaching the copied node", async () => {
    cluster = await TestCluster.started(3);
    await write("first");
    const copy = await olderCopyOf("n2");
    await replaceDisk("n3");
    cut("n2", "n3");
    await restart("n3");
    await cluster.clock.run(5_000);
    await stop("n3");
    await write("acknowledged");
    await stop("n1");
    await restart("n2", copy);
    cluster.network.heal();
    await restart("n3");
    expect(await wordsOfLeader()).toEqual(["first"]);
  });

  test("if the candidate missed the later generation, even though its voter saw it", async () => {
    cluster = await TestCluster.started(5);
    await write("first");
    await stop("n5");
    const copy = await olderCopyOf("n2");
    await stop("n4");
    await write("acknowledged");
    await stop("n1", "n3");
    cut("n2", "n4");
    await restart("n2", copy);
    for (const id of ["n4", "n5"]) await restart(id);
    expect(await wordsOfLeader()).toEqual(["first"]);
  });

  test("if the copy is restarted 65 times while its peers are down", async () => {
    cluster = await TestCluster.started(3);
    await write("first");
    const copy = await olderCopyOf("n2");
    await stop("n3");
    await write("acknowledged");
    await stop("n1");
    await replaceDisk("n2", copy);
    for (let start = 0; start < 65; start += 1) await restart("n2");
    await restart("n3");
    expect(await wordsOfLeader()).toEqual(["first"]);
  });

  test("if two older copies out of five were a majority when they were made", async () => {
    cluster = new TestCluster(5);
    const members = membersOf(["n1", "n2", "n3"]);
    for (const id of cluster.ids) await cluster.start(id, { members });
    await write("first");
    const copies = ["n1", "n2"].map((id) => [id, copyOf(id)] as const);
    const leader = cluster.node(await cluster.elect());
    for (const type of ["addLearner", "promote"] as const) {
      const changed = leader.changeMembership(["n4", "n5"].map((id) => ({ type, id })));
      await cluster.clock.run(61_000);
      await changed;
    }
    await write("acknowledged");
    await stop(...cluster.ids);
    for (const [id, copy] of copies) await replaceDisk(id, copy);
    for (const [id] of copies) await cluster.start(id, { members });
    expect(await wordsOfLeader()).toEqual(["first"]);
  });
});
