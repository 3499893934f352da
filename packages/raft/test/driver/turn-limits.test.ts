// Tests that a node does a bounded amount of work in each turn of its event loop, however many
// calls are waiting.
import { afterEach, beforeEach, expect, test } from "vitest";
import { BlockingCluster } from "../support/blocking-cluster.ts";
import { type TestNode, WordList, word } from "../support/cluster.ts";

const KiB = 1024;

let cluster: BlockingCluster;

beforeEach(() => {
  cluster = new BlockingCluster();
});
afterEach(() => cluster.close());

const times = <T>(length: number, make: () => T): T[] => Array.from({ length }, make);

/**
 * Starts a cluster and returns its nodes by role, along with a live list of the command sizes in
 * each of the leader's disk writes.
 */
async function startWithRecordedWrites() {
  const writes = new Map<string, number[][]>();
  for (const id of cluster.ids) {
    const storage = cluster.storage(id);
    const write = storage.write.bind(storage);
    storage.write = (changes) => {
      writes.get(id)?.push(changes.entries.map(({ data }) => data.byteLength));
      return write(changes);
    };
    await cluster.start(id, { storage });
  }
  const roles = await cluster.roles();
  const ofLeader: number[][] = [];
  writes.set(roles.leaderId, ofLeader);
  return { ...roles, writes: ofLeader };
}

test.each([
  { at: "leader", sizes: times(500, () => 4 * KiB) },
  { at: "leader", sizes: times(10_000, () => 0) },
  { at: "leader", sizes: [1, 1024 * KiB, 1, 300 * KiB, 300 * KiB, 1] },
  { at: "follower", sizes: times(500, () => 4 * KiB) },
] as const)("a burst at the $at is written in batches of up to 512 KiB", async ({ at, sizes }) => {
  const { writes, [at]: node } = await startWithRecordedWrites();
  const calls = sizes.map((size) => node.propose(new Uint8Array(size), { forward: true }));
  const proposed = await cluster.clock.settle(Promise.all(calls));
  const shared = writes.filter((write) => write.length > 1);
  const sharedBytes = shared.map((write) => write.reduce((sum, size) => sum + size + 64, 0));
  expect(Math.max(...sharedBytes)).toBeLessThanOrEqual(512 * KiB);
  expect(writes.length).toBeLessThanOrEqual(5);
  expect(proposed.map(({ result }) => result - 1)).toEqual([...sizes.keys()]);
});

test("queued proposals are rejected immediately when a leadership transfer starts", async () => {
  const { leader, followerId } = await cluster.begin();
  const [, ...queued] = times(6, () => leader.propose(new Uint8Array(300 * KiB)));
  const transferred = leader.transferLeadership(followerId);
  const reason = { outcome: "none" };
  expect(await Promise.allSettled(queued)).toMatchObject(times(5, () => ({ reason })));
  await cluster.clock.settle(transferred);
  await cluster.clock.run(100);
});

test.each([
  ["apply", (node: TestNode): Promise<unknown> => node.propose(word("a"))],
  ["query", (node: TestNode): Promise<unknown> => node.query("all")],
] as const)("200 %s calls of 15 ms each don't trigger an election", async (method, call) => {
  const { leader } = await cluster.begin({ raft: { adaptive: false } });
  cluster.costs[method] = 15;
  await cluster.clock.settle(Promise.all(times(200, () => call(leader))));
  await cluster.clock.run(1000);
  expect(cluster.disturbances).toEqual([]);
});

test("a state machine that calls its node still receives a long batch in order", async () => {
  const stateMachine = new WordList();
  const node = await cluster.start("n1", { members: { n1: {} }, stateMachine });
  await cluster.clock.settle(node.ready());
  stateMachine.apply = (batch) => {
    void node.query("all", { consistency: "stale" });
    return WordList.prototype.apply.call(stateMachine, batch);
  };
  const words = Array.from({ length: 100 }, (_, position) => String(position));
  await cluster.clock.settle(Promise.all(words.map((letters) => node.propose(word(letters)))));
  expect(stateMachine.words).toEqual(words);
});

test("proposals with the same deadline are rejected over several turns", async () => {
  const { leader, leaderId } = await cluster.begin();
  cluster.isolate(leaderId);
  const call = () => leader.propose(word("a"), { timeoutMs: 50 }).catch(() => cluster.clock.now());
  const endsMs = await cluster.clock.settle(Promise.all(times(2001, call)));
  expect(new Set(endsMs).size).toBe(2);
});
