// Effects and snapshots between members, which may run different releases.
import { expect, test, vi } from "vitest";
import { coded } from "./coded.ts";
import { Member } from "./member.ts";
import { manyKeys, notes } from "./notes-state.ts";

test("a node keeps the tables that its release does not know, also in snapshots", async () => {
  const leader = new Member({ notes });
  const old = new Member({});
  leader.run("notes.edit", { set: ["a"] });
  leader.commit(old);
  expect([old.engine.hash, old.engine.size]).toEqual([leader.engine.hash, leader.engine.size]);
  const updated = await new Member({ notes }).restore(old.engine.snapshot());
  expect(updated.read("notes.all")).toEqual({ a: 0 });
});

test("a batch without writes has no effects", () => {
  const member = new Member({ notes });
  member.run("notes.edit", { set: ["a"], rejects: true });
  expect(member.engine.seal()).toHaveLength(0);
});

test("a node that has missed a write raises one alarm, and continues", () => {
  const onAlarm = vi.fn<() => void>();
  const leader = new Member({ notes });
  const follower = new Member({ notes }, { onAlarm });
  leader.call("notes.edit", { set: ["missed"] });
  for (const key of ["a", "b"]) {
    leader.run("notes.edit", { set: [key] });
    leader.commit(follower);
  }
  expect(onAlarm.mock.calls).toMatchObject([[{ code: "QUORATE_STATE_DIVERGED" }]]);
  expect(follower.read("notes.all")).toEqual({ a: 0, b: 0 });
});

test("a listener gets committed writes and replacements until it unsubscribes", async () => {
  const member = new Member({ notes });
  const events: string[] = [];
  const unsubscribe = member.engine.subscribe({
    onWrite: (table, key) => events.push(`${table} ${key}`),
    onCommit: () => events.push("commit"),
    onReplaced: () => events.push("replaced"),
  });
  member.run("notes.edit", { set: ["undone"] });
  member.engine.undo();
  member.call("notes.edit", { set: ["a", "b"] });
  await member.restore(member.engine.snapshot());
  unsubscribe();
  member.call("notes.edit", { set: ["late"] });
  expect(events).toEqual(["notes a", "notes b", "commit", "replaced"]);
});

test("snapshots stay equal on nodes with another feedBytes, or that were restored", async () => {
  const leader = new Member({ notes }, { limits: { feedBytes: 100_000 } });
  const follower = new Member({ notes }, { limits: { feedBytes: 1 } });
  for (let round = 0; round < 60; round += 1) {
    leader.run("notes.edit", { set: ["a"], value: "x".repeat(round % 9 === 0 ? 40_000 : 3000) });
    leader.commit(follower);
    if (round % 7 === 0) await follower.restore(leader.engine.snapshot());
    expect(hexOf(follower)).toEqual(hexOf(leader));
  }
});

test.each<[string, (chunks: Uint8Array[]) => Uint8Array[], string]>([
  ["no chunks", () => [], "QUORATE_SNAPSHOT_CORRUPT"],
  ["a lost chunk of records", (chunks) => chunks.slice(1), "QUORATE_SNAPSHOT_CORRUPT"],
  ["a lost chunk of the feed", (chunks) => chunks.toSpliced(-2, 1), "QUORATE_SNAPSHOT_CORRUPT"],
  ["a lost end", (chunks) => chunks.slice(0, -1), "QUORATE_SNAPSHOT_CORRUPT"],
  ["two ends", (chunks) => [...chunks, ...chunks.slice(-1)], "QUORATE_SNAPSHOT_CORRUPT"],
  ["an empty chunk", (chunks) => [new Uint8Array(), ...chunks], "QUORATE_SNAPSHOT_CORRUPT"],
  [
    "a new kind of chunk",
    (chunks) => [Uint8Array.of(99), ...chunks],
    "QUORATE_VERSION_MISMATCH/log",
  ],
])("a snapshot with %s is rejected", async (_what, corrupt, code) => {
  const leader = new Member({ notes });
  leader.call("notes.edit", { set: manyKeys(200), value: "x".repeat(1000) });
  const chunks = corrupt([...leader.engine.snapshot()]);
  await expect(new Member({ notes }).restore(chunks)).rejects.toEqual(coded(code));
});

function hexOf({ engine }: Member): string[] {
  return Array.from(engine.snapshot(), (chunk) => Buffer.from(chunk).toString("hex"));
}

test("a divergence lasts until the records are equal again, and the next one is a new alarm", () => {
  const onAlarm = vi.fn<() => void>();
  const leader = new Member({ notes });
  const follower = new Member({ notes }, { onAlarm });
  const replicate = (key: string) => {
    leader.run("notes.edit", { set: [key] });
    leader.commit(follower);
    return follower.engine.divergence?.code;
  };
  leader.call("notes.edit", { set: ["missed"] });
  expect(["a", "b", "missed"].map(replicate)).toEqual([
    "QUORATE_STATE_DIVERGED",
    "QUORATE_STATE_DIVERGED",
    undefined,
  ]);
  leader.call("notes.edit", { set: ["missed too"] });
  replicate("c");
  expect(onAlarm).toHaveBeenCalledTimes(2);
});
