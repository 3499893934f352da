// The change feed from its pages to a reader.

import { expect, test } from "vitest";
import { defineState, localState, table } from "../src/index.ts";

const notes = defineState({
  tables: { notes: table<string>("notes"), others: table<string>("others") },
  commands: {
    write({ notes }, { keys, length }: { keys: string[]; length: number }) {
      for (const key of keys) notes.set(key, key.repeat(length));
    },
    remove: ({ notes }, key: string) => void notes.delete(key),
    other: ({ others }, length: number) => others.set("other", "x".repeat(length)),
  },
});

test("an empty table has a copy with a cursor, and a deletion has no value", async () => {
  const { call, changes } = localState({ notes });
  const feed = changes.notes.notes();
  expect((await feed.next()).value).toEqual({ cursor: expect.any(String), writes: [] });
  const waiting = feed.next();
  await call.notes.write({ keys: ["a", "b"], length: 1 });
  await call.notes.remove("a");
  expect((await waiting).value.writes).toEqual([
    { key: "a", value: "a" },
    { key: "b", value: "b" },
  ]);
  expect((await feed.next()).value.writes).toEqual([{ key: "a", value: undefined }]);
});

test("a cursor outlasts any amount of writes to other tables", async () => {
  const { call, changes } = localState({ notes }, { limits: { feedBytes: 2_000_000 } });
  const { cursor: after } = (await changes.notes.notes().next()).value;
  for (let count = 0; count < 10; count += 1) await call.notes.other(400_000);
  await call.notes.write({ keys: ["a"], length: 1 });
  const { value } = await changes.notes.notes({ after }).next();
  expect(value.writes).toEqual([{ key: "a", value: "a" }]);
});

test("a cursor of another local state is rejected", async () => {
  const { cursor: after } = (await localState({ notes }).changes.notes.notes().next()).value;
  const foreign = localState({ notes }).changes.notes.notes({ after }).next();
  await expect(foreign).rejects.toMatchObject({ code: "QUORATE_CURSOR_EXPIRED" });
});

test("a record of several chunks is copied while other writes go on", async () => {
  const { call, changes } = localState({ notes });
  await call.notes.write({ keys: ["a"], length: 3_000_000 });
  const progress = { isCopied: false };
  const copy = changes.notes.notes().next();
  void copy.then(() => (progress.isCopied = true));
  for (let count = 0; count < 1000 && !progress.isCopied; count += 1) await call.notes.other(1);
  expect(progress.isCopied).toBe(true);
  expect((await copy).value.writes[0].value).toHaveLength(3_000_000);
});

test("a cursor under another name than `after` is rejected, and does not begin a copy", () => {
  const { changes } = localState({ notes });
  expect(() => changes.notes.notes({ cursor: "a.1" } as never)).toThrow(
    /options must be "after".*"signal".*"timeoutMs", not "cursor"/,
  );
});
