// Steps of migrations: each record once, in slices, across leaders and releases.
import { expect, test, vi } from "vitest";
import { type Data, defineState, type Migration, type State, table } from "../src/index.ts";
import { migratePath } from "../src/internal.ts";
import { emptyQuery, encodeBody } from "../src/protocol/index.ts";
import { ok, Member, type MemberOptions } from "./member.ts";
import { manyKeys, notes } from "./notes-state.ts";

type Step = Migration<typeof notes.tables>;

const addOne: Step = { table: "notes", each: (value: Data) => Number(value) + 1 };
const keys = manyKeys(1200);
const more = ok({ isDone: false });
const done = ok({ isDone: true });

function memberWith(step: Step, options?: MemberOptions): Member {
  return new Member({ notes: defineState({ ...notes, migrations: { step } }) }, options);
}

function slice(member: Member): unknown {
  return member.run(migratePath, "notes.step");
}

function statusOf({ engine }: Member): unknown {
  return engine.migrations.steps[0]?.status;
}

test("a step changes each record once, even with concurrent calls and a new leader", () => {
  const first = memberWith(addOne);
  const second = memberWith(addOne);
  first.run("notes.edit", { set: keys, ttlMs: 70 });
  expect([slice(first), statusOf(first)]).toEqual([more, "pending"]);
  first.commit(second);
  slice(first);
  first.engine.undo();
  expect(statusOf(second)).toBe("running");
  expect([slice(second), slice(second), slice(second)]).toEqual([more, done, done]);
  second.commit(first);
  expect(statusOf(first)).toBe("done");
  expect(first.read("notes.all")).toEqual(Object.fromEntries(keys.map((key) => [key, 1])));
  expect(first.read("notes.remainingMs", "0")).toBe(70);
});

test("slices of large or growing values fit into maxEffectBytes", () => {
  const member = memberWith(
    { table: "notes", each: () => "x".repeat(3000) },
    { limits: { maxEffectBytes: 10_000 } },
  );
  member.call("notes.edit", { set: ["a", "b", "c", "d"] });
  expect(Array.from({ length: 4 }, () => slice(member))).toEqual([more, more, more, done]);
});

test.each([
  ["throws", () => JSON.parse("{") as Data],
  ["returns nothing", () => undefined as never],
  ["returns a promise", () => Promise.reject(new Error("late")) as never],
])("a slice in which each %s has no effect", (_what, fail) => {
  const member = memberWith({ table: "notes", each: (_value, key) => (key === "a" ? 1 : fail()) });
  member.call("notes.edit", { set: ["a", "b"] });
  const message = expect.stringContaining('migration "notes.step", key "b"');
  expect(slice(member)).toMatchObject({ code: "QUORATE_COMMAND_FAILED", message });
  member.commit();
  expect([member.read("notes.all"), statusOf(member)]).toEqual([{ a: 0, b: 0 }, "pending"]);
});

test("a step drops a table that the release no longer declares, even in a full state", () => {
  const old = new Member({ notes });
  const next = defineState({ tables: {}, migrations: { step: { drop: "notes" } } });
  const member = new Member({ notes: next }, { limits: { maxStateBytes: 1 } });
  old.run("notes.edit", { set: keys });
  old.commit(member);
  expect([slice(member), slice(member), slice(member)]).toEqual([more, more, done]);
  member.commit(old);
  expect(old.read("notes.all")).toEqual({});
});

test("a leader that lacks a step rejects it like an unknown command", () => {
  const { engine, context } = new Member({ notes });
  const body = encodeBody({ path: migratePath, input: "notes.step" });
  expect(engine.run(body, context)).toMatchObject({ dependsOnRelease: true, revisions: 0 });
});

test("a release without a step that is not breaking continues to work", () => {
  const leader = memberWith(addOne);
  const old = new Member({ notes });
  slice(leader);
  leader.commit(old);
  expect(old.call("notes.edit", { set: ["a"] })).toEqual(ok(null));
});

test("a release without a begun breaking step replicates, but rejects calls and queries", async () => {
  const leader = memberWith({ ...addOne, breaking: true });
  const old = new Member({ notes });
  const onReplaced = vi.fn<() => void>();
  old.engine.subscribe({ onReplaced });
  leader.run("notes.edit", { set: keys });
  slice(leader);
  leader.commit(old);
  expect(onReplaced, "watches must run again").toHaveBeenCalledOnce();
  const restored = await new Member({ notes }).restore(leader.engine.snapshot());
  const outdated = { code: "QUORATE_RELEASE_OUTDATED" };
  for (const member of [old, restored]) {
    expect(member.engine.hash).toBe(leader.engine.hash);
    expect(member.engine.migrations).toEqual({ steps: [], missing: ["notes.step"] });
    expect(member.run("notes.edit", {})).toMatchObject(outdated);
    expect(() => member.read("notes.all")).toThrow(expect.objectContaining(outdated));
    expect(member.read(emptyQuery.path)).toBeUndefined();
  }
});

test.each([
  [{ table: "absent", each: () => 1 }, "QUORATE_STATE_INVALID"],
  [{ table: "notes" }, "QUORATE_STATE_INVALID"],
  [{ drop: "old", table: "notes" }, "QUORATE_STATE_INVALID"],
])("the step %j is rejected", (step, code) => {
  const unchecked = { ...notes, migrations: { step: step as never } };
  expect(() => new Member({ notes: unchecked })).toThrow(expect.objectContaining({ code }));
});

test.each([
  [{ table: "notes", each: (): number => 1, braking: true }, 'not "braking"', /./],
  [{ drop: "old", braking: true }, 'not "braking"', /./],
  [
    { table: "absent", each: (): number => 1 },
    `"absent", which isn't in its definition`,
    /keys .*`tables`/,
  ],
  [{ drop: "notes" }, "still declared", /remove the table from all definitions/],
])("the error for the step %j names cause and remedy", (step, cause, remedy) => {
  const unchecked = { ...notes, migrations: { step: step as never } };
  expect(() => new Member({ notes: unchecked })).toThrow(
    expect.objectContaining({
      message: expect.stringContaining(cause),
      hint: expect.stringMatching(remedy),
    }),
  );
});

const withSteps = (migrations: Record<string, Step>) => defineState({ ...notes, migrations });

/** Migrates one record with the step `first`, and then with the steps of the next release. */
function deploy(next: State) {
  const old = new Member({ notes: withSteps({ first: addOne }) });
  const member = new Member(next);
  old.run("notes.edit", { set: ["a"] });
  old.run(migratePath, "notes.first");
  old.commit(member);
  const completions = member.engine.migrations.steps.map(({ name }) =>
    member.run(migratePath, name),
  );
  member.commit(old);
  return { completions, records: old.read("notes.all") };
}

const same = withSteps({ first: addOne });
const emptied: Step = { table: "notes", each: (value) => value };
const inTable = (texts: typeof notes.tables.notes) =>
  defineState({ tables: { texts }, migrations: { first: { table: "texts", each: () => 9 } } });
const dropping = defineState({ tables: {}, migrations: { first: { drop: "notes" } } });

test.each<[string, State, object]>([
  ["renames the definition", { texts: same }, { a: 1 }],
  ["has the definition twice", { texts: same, notes: same }, { a: 1 }],
  ["renames the table's variable", { notes: inTable(notes.tables.notes) }, { a: 1 }],
  ["empties it, and adds one", { notes: withSteps({ first: emptied, next: addOne }) }, { a: 2 }],
  ["turns it into a drop", { notes: dropping }, {}],
])("a step takes effect once if the next release %s", (_what, next, expected) => {
  const { completions, records } = deploy(next);
  expect(completions).toEqual(completions.map(() => done));
  expect(records).toEqual(expected);
});

test.each<[string, State, string]>([
  ["renames a step", { notes: withSteps({ renamed: addOne }) }, "change the name back"],
  ["inserts a step", { notes: withSteps({ early: addOne, first: addOne }) }, "to the end"],
])("a release that %s cannot migrate", (_what, next, remedy) => {
  const { completions, records } = deploy(next);
  const message = expect.stringContaining(remedy);
  expect(completions[0]).toMatchObject({ code: "QUORATE_MIGRATION_BLOCKED", message });
  expect(records).toEqual({ a: 1 });
});

test("a release that renames the stored table cannot migrate, even once it has records", () => {
  const texts = table<number>("texts");
  const both = defineState({
    tables: { texts },
    commands: { fill: (all) => all.texts.set("b", 0) },
  });
  const old = new Member({ notes: same, both });
  const member = new Member({ notes: inTable(texts) });
  old.run("notes.edit", { set: ["a"] });
  old.run(migratePath, "notes.first");
  old.run("both.fill");
  old.commit(member);

  const completion = member.run(migratePath, "texts.first");

  const message = expect.stringContaining('table("notes")');
  expect(completion).toMatchObject({ code: "QUORATE_MIGRATION_BLOCKED", message });
});

test.each<[State, string]>([
  [{ notes: same, other: withSteps({ first: emptied }) }, "two different migrations"],
  [{ notes: withSteps({ first: addOne, 2: addOne }) }, '"2" has a numeric name'],
])("steps whose identity or order is ambiguous are rejected: %#", (state, cause) => {
  expect(() => new Member(state)).toThrow(cause);
});
