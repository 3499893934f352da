// Counters and registers with the semantics of the service, as the tests' example of a real state.
import { type Data, defineState, isSameData, rejection, table } from "../src/index.ts";

export const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    add({ counters }, { name, by }: { name: string; by: number }) {
      const value = (counters.get(name) ?? 0) + by;
      if (!Number.isSafeInteger(value)) {
        return rejection("QUORATE_COUNTER_RANGE", { value: counters.get(name) });
      }
      counters.set(name, value);
      return value;
    },
  },
  queries: {
    get: ({ counters }, name: string) => counters.get(name),
    sum({ counters }) {
      let sum = 0;
      for (const [, value] of counters.entries()) sum += value;
      return sum;
    },
  },
});

/** A register: its revision is that of the call that wrote it, so no revision repeats. */
export type Register = { readonly value: Data; readonly revision: number };
/** `"absent"`: there must be no register; a number: it must have this revision. */
export type Precondition = number | "absent" | undefined;

const registers = defineState({
  tables: { registers: table<Register>("registers") },
  commands: {
    put(
      { registers },
      { key, value, expected }: { key: string; value: Data; expected?: Precondition },
      context,
    ) {
      const revision = registers.get(key)?.revision;
      if (!holds(expected, revision)) return rejection("QUORATE_PRECONDITION", { revision });
      registers.set(key, { value, revision: context.revision });
      return { revision: context.revision, created: revision === undefined };
    },
    compareAndSet({ registers }, input: { key: string; expected?: Data; value: Data }, context) {
      const current = registers.get(input.key);
      if (!isSameData(current?.value, input.expected)) {
        return rejection("QUORATE_PRECONDITION", { current });
      }
      registers.set(input.key, { value: input.value, revision: context.revision });
      return { revision: context.revision, created: current === undefined };
    },
    remove({ registers }, { key, expected }: { key: string; expected?: Precondition }) {
      const revision = registers.get(key)?.revision;
      if (revision === undefined) return rejection("QUORATE_NOT_FOUND");
      if (!holds(expected, revision)) return rejection("QUORATE_PRECONDITION", { revision });
      registers.delete(key);
      return revision;
    },
  },
  queries: {
    get: ({ registers }, key: string) => registers.get(key),
    all: ({ registers }) => [...registers.entries()],
  },
});

export const service = { counters, registers };

function holds(expected: Precondition, revision: number | undefined): boolean {
  return (
    expected === undefined ||
    (expected === "absent" ? revision === undefined : revision === expected)
  );
}
