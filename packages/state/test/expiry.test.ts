// Records with a time to live. model.search.test.ts mixes expiry with pending writes.
import { expect, test, vi } from "vitest";
import { Member } from "./member.ts";
import { manyKeys, notes } from "./notes-state.ts";

test("a record stays visible after its deadline until its deletion commits", () => {
  const member = new Member({ notes });
  member.elapsedMs = 100;
  member.call("notes.edit", { set: ["a"], ttlMs: 50 });
  expect([member.engine.nextDueMs, member.read("notes.remainingMs", "a")]).toEqual([150, 50]);
  member.elapsedMs = 200;
  member.expire();
  expect([member.engine.nextDueMs, member.read("notes.remainingMs", "a")]).toEqual([Infinity, 0]);
  member.commit();
  expect(member.read("notes.all")).toEqual({});
});

test("a pending write without ttlMs saves a record from its committed deadline", () => {
  const member = new Member({ notes });
  member.call("notes.edit", { set: ["a"], ttlMs: 0 });
  member.run("notes.edit", { set: ["a"], value: 2 });
  member.expire();
  member.commit();
  expect([member.read("notes.all"), member.revision]).toEqual([{ a: 2 }, 2]);
});

test("many records expire in slices, also on a leader that does not know their table", () => {
  const writer = new Member({ notes });
  const member = new Member({});
  writer.run("notes.edit", { set: manyKeys(2500), ttlMs: 0 });
  writer.commit(member);
  member.expire();
  member.expire();
  member.commit();
  expect([member.engine.size.keys, member.engine.nextDueMs]).toEqual([500, 0]);
});

test("a slice of large records ends after 8 MiB", () => {
  const member = new Member({ notes });
  member.call("notes.edit", { set: manyKeys(12), value: new Uint8Array(1024 * 1024), ttlMs: 0 });
  member.expire();
  member.commit();
  expect(member.engine.size.keys).toBe(4);
});

test("a query that reads the remaining time of a record depends on the time", () => {
  const member = new Member({ notes });
  member.call("notes.edit", { set: ["a"], ttlMs: 50 });
  const observer = {
    onKey: vi.fn<() => void>(),
    onScan: vi.fn<() => void>(),
    onTime: vi.fn<() => void>(),
  };
  member.engine.read({ path: "notes.remainingMs", input: "a" }, member.context, observer);
  expect(observer.onTime).toHaveBeenCalledOnce();
});
