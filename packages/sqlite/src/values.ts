// Converts between the values of JavaScript programs and the exact values of SQLite.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { checkValueCount, checkValueNames } from "./parameter-check.ts";
import type { Result, Statement, Value } from "./sql/statement.ts";
import { toValue } from "./sql/to-value.ts";

/**
 * The value of a parameter. A whole number is bound as an INTEGER, and a boolean as 1 or 0. A
 * `bigint` must fit 64 bits.
 */
export type SqlInput = null | boolean | number | bigint | string | ArrayBufferView | ArrayBuffer;

/** The value of a column. An INTEGER is a `number`, unless it is too large for one. */
export type SqlValue = null | number | bigint | string | Uint8Array;

/** The values of `?` in their order, or those of `:name`, `@name` and `$name` by name. */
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

/** Returns a statement with copies of its values. Throws `QUORATE_ARGUMENT_INVALID`. */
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

/** Returns the rows as objects. If two columns have the same name, the last one counts. */
export function rowsOf<Row>({ columns, rows }: Result): Row[] {
  const objects = rows.map((values) => {
    const row: SqlRow = {};
    for (const [at, name] of columns.entries()) setColumn(row, name, fromValue(values[at] ?? null));
    return row;
  });
  // The caller states the type of its rows. Nothing checks it.
  return objects as Row[];
}

export function fromValue<Exact extends Value>(value: Exact): Exact | number {
  const isSafe = typeof value === "bigint" && value >= MIN_SAFE && value <= MAX_SAFE;
  return isSafe ? Number(value) : value;
}

function checked(arg: unknown, key: number | string): Value {
  // `node:sqlite` would bind 1 as 1.0, which a TEXT column stores as "1.0".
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
    message: `${name} must be one value, not an array`,
    hint: "put sql.join(array) into the template for a list, or store JSON.stringify(array)",
  });
}

/** An assignment to `__proto__` would not create a property. */
function setColumn(row: SqlRow, name: string, value: SqlValue): void {
  const property = { value, enumerable: true, writable: true, configurable: true };
  if (name === "__proto__") Object.defineProperty(row, name, property);
  else row[name] = value;
}

function isList(args: SqlArguments): args is readonly SqlInput[] {
  return Array.isArray(args);
}
