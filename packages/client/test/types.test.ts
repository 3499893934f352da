// The type parameter of a client. The compiler runs these checks.

import { defineState, type State, table } from "@quorate/state";
import { expectTypeOf, test } from "vitest";
import { connect, type LocalCopy } from "../src/index.ts";

const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: { reset: ({ counters: own }, name: string) => own.delete(name) },
});
const options = { endpoints: ["http://127.0.0.1:1"] };

test("a client takes a state, and not one of its definitions", () => {
  expectTypeOf(connect<{ counters: typeof counters }>(options).call).toHaveProperty("counters");
  // @ts-expect-error: the names of its calls would lack the name of the definition
  connect<typeof counters>(options);
  // @ts-expect-error: the same mistake in a type that is written by hand
  connect<{ commands: (typeof counters)["commands"] }>(options);
  // @ts-expect-error: a module with a state is no state
  connect<{ state: { counters: typeof counters } }>(options);
});

test("the state may be an interface, a type parameter, or absent", () => {
  interface Shop {
    readonly counters: Pick<typeof counters, "commands">;
  }
  const connectTo = <S extends State>(_state: S) => connect<S>(options);
  expectTypeOf(connect<Shop>(options).call.counters).toHaveProperty("reset");
  expectTypeOf(connectTo({ counters }).call.counters).toHaveProperty("reset");
  expectTypeOf(connect(options)).toHaveProperty("status");
});

test("a local copy is a read-only map of the table's values", () => {
  const { copy } = connect<{ counters: typeof counters }>(options);
  expectTypeOf(copy.counters.counters).returns.resolves.toEqualTypeOf<LocalCopy<number>>();
  expectTypeOf<LocalCopy<number>>().toExtend<ReadonlyMap<string, number>>();
  expectTypeOf<LocalCopy<number>>().not.toHaveProperty("set");
});
