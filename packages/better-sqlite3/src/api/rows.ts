// Converts lossless SQLite values into the values and rows that better-sqlite3 would return.

import type { Value } from "@quorate/sqlite/internal";

export type RowMode = "flat" | "pluck" | "expand" | "raw";

type Format = {
  readonly mode: RowMode;
  readonly hasSafeIntegers: boolean;
  readonly columns: readonly string[];
  /**
   * The table that each column comes from, or null for an expression. Only used in `expand` mode.
   */
  readonly tables: readonly (string | null)[];
};

export function rowOf(exact: readonly Value[], format: Format): unknown {
  const { mode, columns, tables } = format;
  const values = exact.map((value) => fromValue(value, format.hasSafeIntegers));
  if (mode === "raw") return values;
  if (mode === "pluck") return values[0];
  const row = {};
  for (const [at, name] of columns.entries()) {
    const owner = mode === "expand" ? nestedIn(row, tables[at] ?? "$") : row;
    setProperty(owner, name, values[at]);
  }
  return row;
}

/**
 * Converts a SQLite value for the application. Integers beyond 2^53 lose precision unless safe
 * integers are enabled.
 */
export function fromValue(value: Value, hasSafeIntegers: boolean): Value {
  if (typeof value === "bigint") return hasSafeIntegers ? value : Number(value);
  if (typeof value !== "object" || value === null) return value;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
}

function nestedIn(row: object, table: string): object {
  if (!Object.hasOwn(row, table)) setProperty(row, table, {});
  return Reflect.get(row, table);
}

/** Sets a property even if it's named `__proto__`, which ordinary assignment wouldn't create. */
function setProperty(object: object, name: string, value: unknown): void {
  if (name !== "__proto__") {
    Reflect.set(object, name, value);
    return;
  }
  const property = { value, enumerable: true, writable: true, configurable: true };
  Object.defineProperty(object, name, property);
}
