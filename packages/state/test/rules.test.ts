// What the leader adds to the log: the time, the limits, and the versions in force; and what it checks before a call enters it.
import * as v from "valibot";
import { expect, test } from "vitest";
import {
  answerOf,
  checked,
  defineState,
  encodeCall,
  encodeOpenSession,
  ReplicatedState,
  table,
} from "../src/index.ts";
import type { WritableTable } from "../src/index.ts";
import { Log } from "./log.ts";
import { service } from "./service-state.ts";

const start = 1_700_000_000_000;
const notes = table<string>("notes");

/** A definition as of an earlier and of a later release. */
const early = defineState({
  tables: { notes },
  commands: { write: (tables, text: string) => tables.notes.set("note", text) },
  queries: {
    read: (tables) => tables.notes.get("note"),
    now: (_tables, _input: undefined, { now }) => now,
  },
});
const late = defineState({
  tables: { notes },
  version: 2,
  commands: {
    write: (tables, text: string, { version }) =>
      tables.notes.set("note", version < 2 ? text : text.toUpperCase()),
    clear: (tables) => tables.notes.delete("note"),
  },
  queries: early.queries,
});

test("time comes from the log, in steps, and never runs backwards", () => {
  const log = new Log({ notes: early });
  expect(log.read("notes.now")).toBe(0);
  log.at(start);
  expect(log.machine.due(start + 99)).toBeUndefined();
  log.at(start + 100);
  expect(log.read("notes.now")).toBe(start + 100);
  const other = new ReplicatedState({ notes: early });
  log.append(other.due(start - 5000) ?? new Uint8Array());
  expect(log.read("notes.now")).toBe(start + 100);
});

test("a new version is in force when the leader says that all members have it", () => {
  const log = new Log({ notes: early });
  log.at(start);
  log.call("notes.write", "a");
  const upgraded = new ReplicatedState({ notes: late });
  upgraded.restore(Buffer.concat([...log.machine.snapshot()]));
  const next = new Log(upgraded);
  next.at(start + 1000);
  next.call("notes.write", "b");
  expect(next.read("notes.read")).toBe("b");
  const clear = encodeCall({ path: "notes.clear" });
  expect(() => upgraded.admit(clear)).toThrow(
    expect.objectContaining({ code: "QUORATE_COMMAND_NOT_IN_FORCE" }),
  );

  next.at(start + 2000, true);
  next.call("notes.write", "c");
  expect(next.read("notes.read")).toBe("C");
  expect(upgraded.admit(clear)).toBe(clear);
});

test("a new cluster begins with the versions of its program", () => {
  const log = new Log({ notes: late });
  log.at(start);
  log.call("notes.write", "a");
  expect(log.read("notes.read")).toBe("A");
});

test("a server stops at a version or a command that it does not know, and keeps its state", () => {
  const newer = defineState({ ...early, version: 2 });
  const entries = [
    new ReplicatedState({ notes: newer }).due(start),
    new ReplicatedState({ notes: late }).due(start),
    encodeCall({ path: "notes.clear" }),
    new Uint8Array([0x1f]),
  ];
  for (const entry of entries) {
    const log = new Log({ notes: early });
    log.call("notes.write", "a");
    expect(() => log.append(entry ?? new Uint8Array())).toThrow(
      expect.objectContaining({ code: "QUORATE_VERSION_UNKNOWN" }),
    );
    expect(log.read("notes.read")).toBe("a");
  }
});

test("a snapshot of a later version is refused, and the state stays as it was", () => {
  const later = new Log({ notes: late });
  later.at(start);
  const log = new Log({ notes: early });
  log.call("notes.write", "a");
  const snapshot = Buffer.concat([...later.machine.snapshot()]);
  expect(() => log.machine.restore(snapshot)).toThrow(
    expect.objectContaining({ code: "QUORATE_VERSION_UNKNOWN" }),
  );
  expect(() => log.machine.restore(snapshot.subarray(9))).toThrow(
    expect.objectContaining({ code: "QUORATE_SNAPSHOT_CORRUPT" }),
  );
  expect(log.read("notes.read")).toBe("a");
});

test("a snapshot that has a key twice is refused", () => {
  const commands = {
    add: (tables: { notes: WritableTable<string> }, key: string) => tables.notes.set(key, ""),
  };
  const log = new Log({ notes: defineState({ tables: { notes }, commands, queries: {} }) });
  log.call("notes.add", "first");
  log.call("notes.add", "other");
  const snapshot = Buffer.concat([...log.machine.snapshot()]);
  snapshot.write("first", snapshot.indexOf("other"));
  expect(() => log.machine.restore(snapshot)).toThrow(/a key of table "notes" is there twice/);
});

test("the limits of the leader apply to every server", () => {
  const log = new Log(new ReplicatedState(service, { limits: { maxSessions: 5 } }));
  const leader = new ReplicatedState(service, { limits: { maxSessions: 1 } });
  log.append(leader.due(start) ?? new Uint8Array());
  expect([encodeOpenSession(), encodeOpenSession()].map((entry) => log.append(entry).type)).toEqual(
    ["answered", "refused"],
  );
  log.at(start + 1000);
  expect(log.append(encodeOpenSession()).type).toBe("answered");
});

const item = v.object({ name: v.string(), count: v.optional(v.number(), 1) });
const stock = defineState({
  tables: { items: table<number>("items") },
  commands: {
    put: checked(item, ({ items }, { name, count }) => {
      items.set(name, count);
      return count;
    }),
    putLater: checked(
      v.pipeAsync(
        item,
        v.checkAsync(async () => Promise.resolve(true)),
      ),
      () => 1,
    ),
  },
  queries: {},
});

test("a checked call enters the log with the schema's defaults, and keeps its name", () => {
  const log = new Log({ stock });
  const complete = encodeCall({ path: "stock.put", input: { name: "a", count: 3 } });
  expect(log.machine.admit(complete), "the caller's own bytes").toBe(complete);
  const admitted = log.machine.admit(
    encodeCall({ path: "stock.put", input: { name: "a" } }, { key: "once" }),
  );
  expect(answerOf(log.append(admitted))).toBe(1);
  expect(log.append(admitted).replayed).toBe(true);
});

test.each([
  [
    "an input that its schema refuses",
    encodeCall({ path: "stock.put", input: { count: 1 } }),
    "QUORATE_INPUT_INVALID",
  ],
  [
    "a schema that answers later",
    encodeCall({ path: "stock.putLater", input: { name: "a" } }),
    "QUORATE_STATE_INVALID",
  ],
  ["an unknown command", encodeCall({ path: "stock.buy" }), "QUORATE_COMMAND_UNKNOWN"],
  [
    "the leader's own entry",
    new ReplicatedState({ stock }).due(start) ?? new Uint8Array(),
    "QUORATE_BYTES_MALFORMED",
  ],
  ["bytes that are no call", new Uint8Array([1, 2, 3]), "QUORATE_BYTES_MALFORMED"],
])("%s does not enter the log", (_problem, data, code) => {
  expect(() => new ReplicatedState({ stock }).admit(data)).toThrow(
    expect.objectContaining({ code }),
  );
});

test("a schema may be a function, as those of ArkType are", () => {
  const standard = {
    version: 1,
    vendor: "test",
    validate: (value: unknown) => ({ value }),
  } as const;
  const schema = Object.assign(() => {}, { "~standard": standard });
  expect(() => checked(schema, () => 1)).not.toThrow();
});
