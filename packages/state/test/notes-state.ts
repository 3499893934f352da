// A state whose one command writes what its input says, for tests of the engine.
import { type Data, defineState, type PageRequest, rejection, table } from "../src/index.ts";

export type Edit = {
  readonly table?: "notes" | "other";
  readonly remove?: readonly string[];
  readonly set?: readonly string[];
  readonly value?: Data;
  readonly ttlMs?: number;
  readonly rejects?: boolean;
};

export const notes = defineState({
  tables: { notes: table<Data>("notes"), other: table<Data>("other") },
  commands: {
    edit(tables, { table: name = "notes", remove = [], set = [], value = 0, ...rest }: Edit) {
      for (const key of remove) tables[name].delete(key);
      for (const key of set) tables[name].set(key, value, { ttlMs: rest.ttlMs });
      return rest.rejects === true ? rejection("REJECTED") : null;
    },
    page: (tables, request?: PageRequest) => tables.notes.page(request),
  },
  queries: {
    all: (tables) => Object.fromEntries(tables.notes.entries()),
    page: (tables, request?: PageRequest) => tables.notes.page(request),
    keys: (tables, request?: PageRequest) => tables.notes.keys(request),
    remainingMs: (tables, key: string) => tables.notes.remainingMs(key),
  },
});

/** Returns different keys in a mixed order. */
export function manyKeys(count: number): string[] {
  return Array.from({ length: count }, (_, at) => String((at * 7919) % 100_003));
}
