// The change feed: every committed write of a table in order, or an error, but never a gap.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Data } from "../src/index.ts";
import { decodeValue } from "../src/data/decoder.ts";
import type { StoredChange } from "../src/engine/change-feed.ts";
import type { CopyPosition } from "../src/engine/table-copy.ts";
import { Member } from "./member.ts";
import { type Edit, notes } from "./notes-state.ts";

const expired = expect.objectContaining({ code: "QUORATE_CURSOR_EXPIRED" });

function after(member: Member, revision: number, maxBytes = Infinity) {
  const page = member.engine.changesAfter({ table: "notes", revision, maxBytes });
  const items = page.items.map((item) => ({ ...item, writes: item.writes.map(decoded) }));
  return { ...page, items };
}

function decoded({ key, value }: StoredChange) {
  return { key, value: value && decodeValue(value) };
}

test("an item holds the committed writes of one call to one table", () => {
  const member = new Member({ notes });
  member.run("notes.edit", { set: ["a", "b", "a"], value: [1] });
  member.run("notes.edit", { table: "other", set: ["x"] });
  member.call("notes.edit", { remove: ["a"] });
  member.run("notes.edit", { set: ["pending"] });
  const set = ["a", "b"].map((key) => ({ key, value: [1] }));
  const items = [
    { revision: 1, writes: set },
    { revision: 3, writes: [{ key: "a", value: undefined }] },
  ];
  expect(after(member, 0)).toEqual({ items, revision: 3, hasMore: false });
  expect(after(member, 0, 1)).toEqual({ items: items.slice(0, 1), revision: 1, hasMore: true });
  expect(after(member, 1).items).toEqual(items.slice(1));
});

test("a cursor expires with a write of its own table only, even after a snapshot", async () => {
  const leader = new Member({ notes }, { limits: { feedBytes: 100 } });
  leader.call("notes.edit", { set: ["a"] });
  leader.call("notes.edit", { table: "other", set: ["x"], value: "x".repeat(200) });
  leader.revision += 2 ** 40;
  leader.call("notes.edit", { set: ["b"] });
  const member = await new Member({ notes }).restore(leader.engine.snapshot());
  expect(() => after(member, 0)).toThrow(expired);
  expect(after(member, 1).items).toMatchObject([{ revision: 2 ** 40 + 3 }]);
});

test("a node passes values on as they are stored, because decoded ones can be far larger", () => {
  const member = new Member({ notes });
  member.call("notes.edit", { set: ["a"], value: [{}, {}] });
  const writes = [{ key: "a", value: Uint8Array.of(0x92, 0x80, 0x80) }];
  const request = { table: "notes", revision: 0, maxBytes: 100 };
  expect(member.engine.changesAfter(request).items).toEqual([{ revision: 1, writes }]);
  expect(member.engine.copyPart(request).writes).toEqual(writes);
});

test("a node that is behind a cursor does not move the cursor back", () => {
  expect(after(new Member({ notes }), 9)).toEqual({ items: [], revision: 9, hasMore: false });
});

test("a request passes over a limited amount of other tables", () => {
  const member = new Member({ notes });
  for (let count = 0; count < 10; count += 1) {
    member.call("notes.edit", { table: "other", set: ["x"], value: "x".repeat(100_000) });
  }
  expect(after(member, 0, 1)).toEqual({ items: [], revision: 6, hasMore: true });
});

test("a reader gets each of many items once, and the feed keeps about feedBytes of them", () => {
  const member = new Member({ notes }, { limits: { feedBytes: 100_000 } });
  for (let count = 0; count < 300; count += 1) {
    member.call("notes.edit", { set: ["a"], value: "x".repeat(975) });
  }
  expect(() => after(member, 199)).toThrow(expired);
  for (let revision = 200; revision < 300; revision += 1) {
    expect(after(member, revision, 1).items).toMatchObject([{ revision: revision + 1 }]);
  }
});

test("a copy that is read in parts during writes ends as the table of its last revision", async () => {
  const keys = fc.subarray(["a", "b", "c", "d", "e", "f"]);
  const anyEdit = fc.record({ set: keys, remove: keys, value: fc.nat() });
  const rounds = fc.array(fc.array(anyEdit, { maxLength: 3 }), { minLength: 1 });
  await fc.assert(
    fc.property(rounds, fc.constantFrom(1, 100), (editsBeforeParts: Edit[][], maxBytes) => {
      const member = new Member({ notes });
      const copy = new Map<string, Data>();
      let position: CopyPosition | undefined;
      let round = 0;
      do {
        for (const edit of editsBeforeParts[round] ?? []) member.call("notes.edit", edit);
        const part = member.engine.copyPart({ table: "notes", position, maxBytes });
        applyTo(copy, part.writes);
        expect(part.next !== undefined || part.revision === member.revision).toBe(true);
        position = part.next;
        round += 1;
      } while (position !== undefined);
      expect(Object.fromEntries(copy)).toEqual(member.read("notes.all"));
    }),
  );
});

function applyTo(copy: Map<string, Data>, writes: readonly StoredChange[]): void {
  for (const { key, value } of writes.map(decoded)) {
    if (value === undefined) {
      copy.delete(key);
    } else {
      copy.set(key, value);
    }
  }
}

test("a snapshot keeps its items while the feed drops them and reuses their memory", async () => {
  const leader = new Member({ notes }, { limits: { feedBytes: 100_000 } });
  const write = (letter: string) => {
    for (let count = 0; count < 300; count += 1) {
      leader.call("notes.edit", { set: ["a"], value: letter.repeat(1000) });
    }
  };
  write("x");
  const expected = after(leader, 250);
  const chunks = leader.engine.snapshot();
  write("y");
  const member = await new Member({ notes }).restore(chunks);
  expect(after(member, 250)).toEqual(expected);
});

test("large items reuse the memory of dropped items, unless a snapshot holds those", async () => {
  const leader = new Member({ notes }, { limits: { feedBytes: 250_000 } });
  const write = (letter: string, position: number) => {
    const revision = leader.engine.lastRevision;
    leader.call("notes.edit", { set: ["a"], value: letter.repeat(100_000 - position) });
    const { items } = leader.engine.changesAfter({ table: "notes", revision, maxBytes: Infinity });
    return items[0]?.writes[0]?.value?.buffer;
  };
  expect(new Set("abcdefgh".split("").map(write)).size).toBe(3);
  const expected = after(leader, 6);
  const chunks = leader.engine.snapshot();
  "ijklmnop".split("").forEach(write);
  const member = await new Member({ notes }).restore(chunks);
  expect(after(member, 6)).toEqual(expected);
});
