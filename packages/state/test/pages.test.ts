// Pages of a table: their order and their bounds, with committed and with pending writes.
import { expect, test, vi } from "vitest";
import type { Page, PageRequest } from "../src/index.ts";
import { Decoder } from "../src/data/decoder.ts";
import { SortedKeys } from "../src/engine/sorted-keys.ts";
import { Member } from "./member.ts";
import { type Edit, manyKeys, notes } from "./notes-state.ts";

function memberAfter(...edits: readonly Edit[]): Member {
  const member = new Member({ notes });
  for (const edit of edits) member.call("notes.edit", edit);
  return member;
}

function pageOf(member: Member, input?: unknown): Page<string> {
  return member.read("notes.page", input) as Page<string>;
}

/** Lists the keys as commands see them. */
function keysOf(member: Member, request: PageRequest = { limit: 777 }): readonly string[] {
  const { entries, next } = Object(member.run("notes.page", request)).value as Page<string>;
  const rest = next === undefined ? [] : keysOf(member, { ...request, after: next });
  return [...entries.map(([key]) => key), ...rest];
}

const many = manyKeys(6000);

test.each([
  [undefined, ["", "a", "b", "b/1", "b/2", "c"], undefined],
  [{ prefix: "b" }, ["b", "b/1", "b/2"], undefined],
  [{ prefix: "b", limit: 2 }, ["b", "b/1"], "b/1"],
  [{ prefix: "b", limit: 3 }, ["b", "b/1", "b/2"], undefined],
  [{ prefix: "b", after: "b" }, ["b/1", "b/2"], undefined],
  [{ prefix: "b/", after: "a" }, ["b/1", "b/2"], undefined],
  [{ prefix: "b", after: "bz" }, [], undefined],
  [{ after: "", limit: 1 }, ["a"], "a"],
])("the page %j has the keys %j and continues after %s", (request, keys, next) => {
  const member = memberAfter({ set: ["c", "b/2", "", "b", "a", "b/1"], value: "x" });
  expect(pageOf(member, request)).toEqual({ entries: keys.map((key) => [key, "x"]), next });
  expect(member.read("notes.keys", request)).toEqual({ keys, next });
});

test("a page of keys doesn't decode any values", () => {
  const member = memberAfter({ set: ["a", "b", "c"], value: "stored" });
  using decode = vi.spyOn(Decoder.prototype, "data");
  member.read("notes.keys", {});
  expect(decode).not.toHaveReturnedWith("stored");
  member.read("notes.page", {});
  expect(decode).toHaveReturnedWith("stored");
});

test("pages list every key once and in order, while many writes are pending", () => {
  const member = memberAfter({ set: many.slice(0, 3000) });
  member.run("notes.edit", { set: many.slice(2000, 4000) });
  expect(keysOf(member)).toEqual(many.slice(0, 4000).toSorted());
  member.run("notes.edit", { set: many, rejects: true });
  member.run("notes.edit", { remove: many.filter((key) => key < "7"), set: many.slice(5000) });
  const kept = many.slice(0, 4000).filter((key) => key >= "7");
  expect(keysOf(member)).toEqual([...kept, ...many.slice(5000)].toSorted());
});

test("taking the head of a queue does not walk over all pending deletions again", () => {
  const keys = many.slice(0, 500).toSorted();
  const member = memberAfter({ set: keys });
  const step = vi.spyOn(SortedKeys.prototype, "firstFrom");
  for (const key of keys) {
    expect(member.run("notes.page", { limit: 1 })).toMatchObject({
      value: { entries: [[key, 0]] },
    });
    member.run("notes.edit", { remove: [key] });
  }
  expect(step.mock.calls.length).toBeLessThan(5 * keys.length);
  step.mockRestore();
});

test("several queues in one table, and an emptied one, are as cheap as a single queue", () => {
  const keys = many.slice(0, 200).toSorted();
  const prefixes = ["a/", "b/", "c/"];
  const member = memberAfter({ set: prefixes.flatMap((each) => keys.map((key) => each + key)) });
  member.run("notes.edit", { remove: keys.map((key) => `c/${key}`) });
  const step = vi.spyOn(SortedKeys.prototype, "firstFrom");
  for (const key of keys) {
    for (const prefix of prefixes) {
      const entries = prefix === "c/" ? [] : [[prefix + key, 0]];
      expect(member.run("notes.page", { prefix, limit: 1 })).toMatchObject({ value: { entries } });
      member.run("notes.edit", { remove: [prefix + key] });
    }
  }
  expect(step.mock.calls.length).toBeLessThan(15 * keys.length);
  step.mockRestore();
});

test("a page counts the memory of decoded values, not only their bytes", () => {
  const member = memberAfter({
    set: ["a", "b"],
    value: Array.from({ length: 20_000 }, () => ({})),
  });
  expect(pageOf(member).next).toBe("a");
});

test("a page ends before 1 MiB, but has at least one entry", () => {
  const member = memberAfter(
    { set: ["a", "b", "c"], value: "x".repeat(400_000) },
    { set: ["d"], value: "x".repeat(2e6) },
  );
  expect(pageOf(member).next).toBe("b");
  expect(keysOf(member)).toEqual(["a", "b", "c", "d"]);
});

test.each([
  null,
  "a",
  { prefix: 1 },
  { after: null },
  { limit: 0 },
  { limit: 1001 },
  { limit: 1.5 },
])("the request %j is rejected", (request) => {
  expect(() => pageOf(memberAfter(), request)).toThrow(
    expect.objectContaining({ code: "QUORATE_INPUT_INVALID" }),
  );
});
