// Converts between the JavaScript values that applications use and SQLite's exact value types.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { checkValueCount, checkValueNames, isList } from "./parameter-check.ts";
import type { Result, Statement, Value } from "./sql/statement.ts";
import { toValue } from "./sql/to-value.ts";

/**
 * A value that can be bound to a parameter. Whole numbers are bound as INTEGER, and booleans as 1
 * or 0. A `bigint` must fit in 64 bits.
 */
export type SqlInput = null | boolean | number | bigint | string | ArrayBufferView | ArrayBuffer;

/**
 * A column value. An INTEGER is returned as a `number`, or as a `bigint` if it's too large to
 * represent exactly.
 */
export type SqlValue = null | number | bigint | string | Uint8Array;

/**
 * Parameter values, given as an array for `?` placeholders or as an object for `:name`, `@name` and
 * `$name`.
 */
export type SqlArguments = readonly SqlInput[] | Readonly<Record<string, SqlInput>>;

export type SqlRow = Record<string, SqlValue>;

const MIN_SAFE = BigInt(Number.MIN_SAFE_INTEGER);
const MAX_SAFE = BigInt(Number.MAX_SAFE_INTEGER);

const input = schema.is(
  "null, a boolean, a number other than NaN, a 64-bit bigint, a string or bytes",
  (value) => toValue(value) !== undefined,
);
const plainObject = schema.is(
  "an array or a plain object",
  (value) => Object.prototype.toString.call(value) === "[object Object]",
);

/**
 * Builds a statement from SQL and a copy of its arguments. Throws `QUORATE_ARGUMENT_INVALID` if the
 * arguments are invalid.
 */
export function statementOf(sql: string, args: SqlArguments): Statement {
  if (isList(args)) {
    checkValueCount(sql, args.length);
    return { sql, args: [...args].map(checked) };
  }
  checkArgument(plainObject, "values", args);
  const named = Object.entries(args).map(([name, arg]) => [name, checked(arg, name)]);
  const values = Object.fromEntries(named);
  checkValueNames(sql, values);
  return { sql, args: values };
}

/** Converts a result's rows to objects. If two columns have the same name, the last one wins. */
export function rowsOf<Row>({ columns, rows }: Result): Row[] {
  const objects = rows.map((values) => {
    const row: SqlRow = {};
    for (const [at, name] of columns.entries()) setColumn(row, name, fromValue(values[at] ?? null));
    return row;
  });
  // The row type is supplied by the caller and isn't checked at run time.
  return objects as Row[];
}

export function fromValue<Exact extends Value>(value: Exact): Exact | number {
  const isSafe = typeof value === "bigint" && value >= MIN_SAFE && value <= MAX_SAFE;
  return isSafe ? Number(value) : value;
}

function checked(arg: unknown, key: number | string): Value {
  // Bind whole numbers as `bigint`. Otherwise `node:sqlite` would bind 1 as a REAL, and a TEXT
  // column would store it as "1.0".
  if (Number.isSafeInteger(arg)) return BigInt(Number(arg));
  const value = toValue(arg);
  if (value !== undefined) return value;
  const name = `values[${JSON.stringify(key)}]`;
  if (Array.isArray(arg)) throw listAsValue(name);
  checkArgument(input, name, arg);
  return null;
}

function listAsValue(name: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message: `\`${name}\` must be a single value, not an array`,
    hint:
      "use `sql.join(array)` in the template to expand a list, or `JSON.stringify(array)` to " +
      "store it as JSON",
  });
}

/**
 * A column named `__proto__` needs `defineProperty`, because a plain assignment wouldn't create the
 * property.
 */
function setColumn(row: SqlRow, name: string, value: SqlValue): void {
  const property = { value, enumerable: true, writable: true, configurable: true };
  if (name === "__proto__") Object.defineProperty(row, name, property);
  else row[name] = value;
}
