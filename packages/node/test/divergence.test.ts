// Members whose states differ although they applied the same entries: those with a wrong state stop, and no others.
import { memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { defineState, encodeCall } from "@quorate/state";
import { afterEach, beforeEach, expect, test } from "vitest";
import { compareStates } from "../src/divergence.ts";
import { Cluster, counters, hit, members } from "./support/state-cluster.ts";

const code = "QUORATE_STATE_DIVERGED";

let cluster = new Cluster();
/** A variable outside of the tables, which each member has for itself. */
let outside: Record<string, number> = {};

beforeEach(() => {
  cluster = new Cluster();
  outside = {};
});
afterEach(async () => {
  for (const node of cluster.nodes.values()) await node.close();
});

/** The counters with a defect: `add` uses the variable of the member that runs it. */
function defective(id: string): typeof counters {
  return defineState({
    ...counters,
    commands: {
      add: (tables, { name, by }: { name: string; by: number }) =>
        counters.commands.add(tables, { name, by: by + (outside[id] ?? 0) }),
    },
  });
}

async function start(
  ids: readonly string[] = members,
  options: Parameters<Cluster["start"]>[2] = {},
): Promise<void> {
  for (const id of ids) await cluster.start(id, defective(id), options);
  for (const id of ids) await cluster.settle(cluster.node(id).ready());
}

async function write(count: number): Promise<void> {
  const leader = cluster.node(cluster.leader);
  const entry = encodeCall({ path: "counters.add", input: hit });
  await cluster.settle(Promise.all(Array.from({ length: count }, () => leader.propose(entry))));
}

/** Starts a member that has stopped. */
async function restart(id: string): Promise<void> {
  await cluster.node(id).close();
  await start([id]);
}

function lastIndex(): number {
  return cluster.node(cluster.leader).raft.currentStatus().commitIndex;
}

function followers(): readonly string[] {
  return members.filter((id) => id !== cluster.leader);
}

test("a follower with a wrong state stops, and names the entry with which the difference began", async () => {
  await start();
  const { leader } = cluster;
  const [wrong = "", right = ""] = followers();
  await write(1200);
  outside[wrong] = 1;
  await write(1);
  const entry = { index: lastIndex(), command: "counters.add" };
  await cluster.clock.run(100);
  outside[wrong] = 0;
  await write(2000);
  await cluster.clock.run(3000);
  const details = {
    nodeId: wrong,
    index: 3072,
    firstIndex: 2048,
    equalIndex: 1024,
    others: [leader, right],
    entry,
  };
  const detail = expect.stringContaining(
    `began with the entry of index ${entry.index} (counters.add)`,
  );
  expect(cluster.problems).toMatchObject([
    { id: wrong, event: { type: "failed", code, detail, details }, leader },
  ]);
  expect(cluster.node(wrong).signal.reason).toMatchObject({ code, message: detail, details });
  expect(await cluster.settle(cluster.node(right).call.counters.add(hit))).toBe(3202);
});

test("a member that has restored its wrong state from a snapshot names a range, not the first entry that it applied", async () => {
  await start();
  const [wrong = ""] = followers();
  const disk = memoryDisk();
  const restore = async () => {
    await cluster.node(wrong).close();
    await start([wrong], { snapshots: { store: memorySnapshotStore(disk), retainEntries: 0 } });
  };
  await restore();
  outside[wrong] = 1;
  await write(500);
  await cluster.clock.run(500);
  await cluster.settle(cluster.node(wrong).takeSnapshot());
  await restore();
  await write(600);
  await cluster.clock.run(3000);
  const detail = expect.stringContaining("began with an entry up to index 1024");
  expect(cluster.problems).toMatchObject([{ id: wrong, event: { code, detail } }]);
  expect(cluster.problems[0]?.event).not.toHaveProperty("details.entry");
});

test("a member that returns with a wrong state stops again, and one with an empty disk stays up", async () => {
  await start();
  const [wrong = ""] = followers();
  outside[wrong] = 1;
  await write(1100);
  await cluster.clock.run(3000);
  await restart(wrong);
  await cluster.clock.run(3000);
  expect(cluster.failures).toEqual([code, code]);

  outside[wrong] = 0;
  cluster.loseDisk(wrong);
  await restart(wrong);
  await write(1100);
  await cluster.clock.run(3000);
  expect(cluster.failures).toHaveLength(2);
  expect(cluster.node(wrong).machine.hashes).toEqual(cluster.node(cluster.leader).machine.hashes);
});

test("a leader with a wrong state hands over to a member with the correct one, and stops", async () => {
  await start();
  const { leader: wrong } = cluster;
  const others = followers();
  outside[wrong] = 1;
  await write(1);
  const details = { entry: { index: lastIndex(), command: "counters.add" } };
  await write(1099);
  await cluster.clock.run(3000);
  expect(cluster.problems).toMatchObject([{ id: wrong, event: { type: "failed", code, details } }]);
  expect(others).toContain(cluster.problems[0]?.leader);
  expect(await cluster.settle(cluster.node(others[0] ?? "").call.counters.add(hit))).toBe(1101);
});

test("if all states differ, that of the leader counts, and the others stop one after the other", async () => {
  await start();
  const { leader } = cluster;
  const [first = "", second = ""] = followers();
  outside = { [first]: 1, [second]: 2 };
  await write(1100);
  await cluster.clock.run(5000);
  const stopped = () =>
    cluster.problems.filter(({ event }) => event.type === "failed").map(({ id }) => id);
  expect(stopped()).toEqual([second]);
  expect(await cluster.settle(cluster.node(first).call.counters.add(hit)), "a majority is up").toBe(
    1101,
  );

  outside = {};
  cluster.loseDisk(second);
  await restart(second);
  await cluster.clock.run(5000);
  expect(stopped()).toEqual([second, first]);
  expect(cluster.leader).toBe(leader);
});

test("two members whose states differ both stay up, and the leader warns once", async () => {
  await start(["a", "b"], { members: { a: "a", b: "b" } });
  const { leader } = cluster;
  outside = { a: 1 };
  await write(1100);
  await cluster.clock.run(3000);
  await write(1100);
  await cluster.clock.run(3000);
  expect(cluster.problems).toMatchObject([{ id: leader, event: { type: "nodeWarning", code } }]);
});

test("members with equal states stay up, also one that was restored from a snapshot", async () => {
  const limits = { everyEntries: 500, retainEntries: 0 };
  for (const id of members) {
    await cluster.start(id, counters, { snapshots: { store: memorySnapshotStore(), ...limits } });
  }
  for (const node of cluster.nodes.values()) await cluster.settle(node.ready());
  const [away = ""] = followers();
  await write(1100);
  await cluster.node(away).close();
  await write(1100);
  cluster.loseDisk(away);
  const returned = await cluster.start(away, counters, {
    snapshots: { store: memorySnapshotStore(), ...limits },
  });
  await cluster.settle(returned.ready());
  await cluster.clock.run(3000);
  await write(1100);
  await cluster.clock.run(3000);
  expect(cluster.problems).toEqual([]);
  expect(returned.machine.hashes.map(({ index }) => index)).toEqual([1024, 2048, 3072]);
});

test("a member with a wrong state also stops if the others do not send the hashes of their entries", async () => {
  await start();
  await write(1100);
  cluster.losesAnswers = true;
  const node = cluster.node("a");
  const facts = {
    ...node.machine.hashes[0],
    nodeId: "a",
    expectedHash: "0",
    others: ["b", "c"],
    firstIndex: 1024,
  };
  await node.answer(Uint8Array.of(0x02, ...new TextEncoder().encode(JSON.stringify(facts))));
  await cluster.clock.run(1100);
  expect(cluster.problems).toMatchObject([
    { event: { code, detail: expect.stringContaining("up to index 1024") } },
  ]);
});

test("a member ignores a late message about a state that it no longer has", async () => {
  await start();
  await write(1100);
  const node = cluster.node("a");
  const [current] = node.machine.hashes;
  const send = async (hash: string | undefined) => {
    const facts = {
      nodeId: "a",
      index: 1024,
      hash,
      expectedHash: "0",
      others: ["b", "c"],
      firstIndex: 1024,
    };
    await node.answer(Uint8Array.of(0x02, ...new TextEncoder().encode(JSON.stringify(facts))));
    await cluster.clock.run(100);
  };
  await send("another hash");
  await send(undefined);
  expect(cluster.failures).toEqual([]);
  await send(current?.hash);
  expect(cluster.failures).toEqual([code]);
});

/** A voter with these hashes at the indexes 1, 2 and so on; a dot is a missing one. */
function report(
  id: string,
  hashes: string,
): { id: string; hashes: { index: number; hash: string }[] } {
  return {
    id,
    hashes: hashes.split("").flatMap((hash, at) => (hash === "." ? [] : [{ index: at + 1, hash }])),
  };
}

test.each<[string, number, Record<string, string>, object]>([
  [
    "a voter that is behind is compared where it is",
    3,
    { a: "xyz", b: "xy", c: "xyz" },
    { type: "equal", index: 2 },
  ],
  [
    "a voter without a common index is left out",
    3,
    { a: ".yz", b: "q", c: ".yz" },
    { index: 3, ids: ["a", "c"] },
  ],
  [
    "a majority of the voters that answer is none of all",
    5,
    { a: "x", b: "x", c: "y" },
    { type: "undecided" },
  ],
  [
    "a majority decides against the leader",
    5,
    { a: "y", b: "x", c: "x", d: "x" },
    { members: [{ nodeId: "a" }] },
  ],
  [
    "a majority stops all others",
    5,
    { a: "x", b: "y", c: "x", d: "z", e: "x" },
    { members: [{}, {}] },
  ],
  [
    "without one, the leader's state counts",
    4,
    { a: "x", b: "y", c: "x", d: "y" },
    { members: [{ nodeId: "d" }] },
  ],
])("%s", (_title, voters, reports, expected) => {
  const all = Object.entries(reports).map(([id, hashes]) => report(id, hashes));
  expect(compareStates(all, { leaderId: "a", voters })).toMatchObject(expected);
});
