// Random commands against the simplest model of a table, a Map: with undo, snapshots in between, and a second server.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  type Data,
  defineState,
  encodeCall,
  refusal,
  ReplicatedState,
  table,
} from "../src/index.ts";

type Step = {
  readonly table: "left" | "right";
  readonly key: string;
  readonly value: Data | undefined;
};
type Command = { readonly steps: readonly Step[]; readonly end: "commit" | "refuse" | "throw" };

const tables = defineState({
  tables: { left: table<Data>("left"), right: table<Data>("right") },
  commands: {
    run(own, { steps, end }: Command) {
      for (const { table: name, key, value } of steps) {
        if (value === undefined) own[name].delete(key);
        else own[name].set(key, value);
      }
      if (end === "refuse") return refusal("REFUSED");
      if (end === "throw") throw new Error("a defect");
      return own.left.size;
    },
  },
  queries: { all: ({ left, right }) => [[...left.entries()], [...right.entries()]] },
});

/** What a test does between two commands. */
type Event = "nothing" | "snapshot" | "restore";

const step: fc.Arbitrary<Step> = fc.record({
  table: fc.constantFrom("left", "right"),
  key: fc.constantFrom("a", "b", "c", "d", "e"),
  value: fc.oneof(
    fc.constant(undefined),
    fc.integer(),
    fc.string(),
    fc.record({ a: fc.integer() }),
    fc.uint8Array(),
  ),
});
const command: fc.Arbitrary<Command> = fc.record({
  steps: fc.array(step, { maxLength: 8 }),
  end: fc.constantFrom("commit", "commit", "refuse", "throw"),
});
const event: fc.Arbitrary<Event> = fc.constantFrom(
  "nothing",
  "nothing",
  "nothing",
  "snapshot",
  "restore",
);

class Model {
  #tables = { left: new Map<string, Data>(), right: new Map<string, Data>() };

  run({ steps, end }: Command): void {
    if (end !== "commit") return;
    for (const { table: name, key, value } of steps) {
      if (value === undefined) this.#tables[name].delete(key);
      else this.#tables[name].set(key, value);
    }
  }

  get all(): unknown {
    return [[...this.#tables.left], [...this.#tables.right]];
  }
}

function restored(snapshot: Iterable<Uint8Array>): ReplicatedState {
  const machine = new ReplicatedState({ tables });
  machine.restore(Buffer.concat([...snapshot]));
  return machine;
}

test("tables behave like maps, whatever is undone, snapshotted and restored in between", () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(command, event), { maxLength: 30 }), (history) => {
      const [model, other] = [new Model(), new ReplicatedState({ tables })];
      let machine = new ReplicatedState({ tables });
      let begun = { snapshot: machine.snapshot(), expected: model.all };
      for (const [at, [input, next]] of history.entries()) {
        const entry = { index: at + 1, term: 1, data: encodeCall({ path: "tables.run", input }) };
        expect(machine.apply([entry])).toEqual(other.apply([entry]));
        model.run(input);
        expect(machine.query({ path: "tables.all" })).toEqual(model.all);
        if (next === "snapshot") begun = { snapshot: machine.snapshot(), expected: model.all };
        if (next === "restore") machine = restored(other.snapshot());
        expect([machine.stateHash(), machine.size()]).toEqual([other.stateHash(), other.size()]);
      }
      expect(restored(begun.snapshot).query({ path: "tables.all" })).toEqual(begun.expected);
    }),
    { numRuns: 300 },
  );
});

test("deleted keys leave no memory behind, and a snapshot under way keeps its order", () => {
  const machine = new ReplicatedState({ tables });
  let index = 0;
  const write = (from: number, to: number, value: Data | undefined): void => {
    const keys = Array.from({ length: to - from }, (_, at) => `key-${from + at}`);
    const steps = keys.map((key) => ({
      table: "left",
      key,
      ...(value !== undefined && { value }),
    }));
    machine.apply([
      {
        index: (index += 1),
        term: 1,
        data: encodeCall({ path: "tables.run", input: { steps, end: "commit" } }),
      },
    ]);
  };
  write(0, 3000, 1);
  const expected = machine.query({ path: "tables.all" });
  const snapshot = machine.snapshot();
  write(0, 2900, undefined);
  write(0, 10, 2);
  expect(restored(snapshot).query({ path: "tables.all" })).toEqual(expected);
  expect(machine.size().keys).toBe(110);
  const copy = restored(machine.snapshot());
  expect(copy.query({ path: "tables.all" })).toEqual(machine.query({ path: "tables.all" }));
});
