// Converts SQLite results to the format returned by `@libsql/client`.

import type { Value as ExactValue, Result } from "../sql/statement.ts";
import { fromValue } from "../values.ts";
import type { IntMode, ResultSet, Row, Value } from "./types.ts";

export class LibsqlResultSet implements ResultSet {
  columns: string[];
  columnTypes: string[];
  rows: Row[];
  rowsAffected: number;
  lastInsertRowid: bigint | undefined;

  constructor({ columns, types, rows, changes, lastInsertRowid }: Result, intMode: IntMode) {
    // Copy the array, because the connection reuses it the next time the statement runs.
    this.columns = [...columns];
    this.columnTypes = types.map((type) => type ?? "");
    this.rows = rows.map((values) => rowOf(values, columns, intMode));
    this.rowsAffected = changes;
    this.lastInsertRowid = lastInsertRowid ?? undefined;
  }

  toJSON(): unknown {
    const { columns, columnTypes, rowsAffected } = this;
    const rows = this.rows.map((row) => Array.from(row, jsonOf));
    const lastInsertRowid = this.lastInsertRowid?.toString() ?? null;
    return { columns, columnTypes, rows, rowsAffected, lastInsertRowid };
  }
}

/**
 * Builds a row that can be indexed by position or column name, although only the names are
 * enumerable. If two columns share a name, the first one wins.
 */
function rowOf(values: readonly ExactValue[], columns: readonly string[], intMode: IntMode): Row {
  const converted = values.map((value) => valueOf(value, intMode));
  const row = Object.defineProperty({}, "length", { value: values.length });
  for (const [at, value] of converted.entries()) Object.defineProperty(row, at, { value });
  for (const [at, name] of columns.entries()) {
    if (Object.hasOwn(row, name)) continue;
    const value = converted[at];
    Object.defineProperty(row, name, {
      value,
      enumerable: true,
      configurable: true,
      writable: true,
    });
  }
  // TypeScript can't see the properties added by `defineProperty`.
  return row as Row;
}

function valueOf(value: ExactValue, intMode: IntMode): Value {
  // Copy blobs, because they may be views into a larger buffer that also holds other callers'
  // messages.
  if (typeof value === "object" && value !== null) return new Uint8Array(value).buffer;
  if (typeof value !== "bigint" || intMode === "bigint") return value;
  if (intMode === "string") return value.toString();
  const number = fromValue(value);
  if (typeof number === "number") return number;
  throw new RangeError(
    `integer ${value} is too large to represent as a number; set \`intMode\` to "bigint" or ` +
      '"string"',
  );
}

function jsonOf(value: Value): unknown {
  if (typeof value === "bigint") return value.toString();
  return value instanceof ArrayBuffer ? Buffer.from(value).toString("base64") : value;
}
