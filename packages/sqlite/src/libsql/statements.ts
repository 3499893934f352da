// Validates statements passed to the libsql client and converts their arguments to SQLite values.

import { isDate } from "node:util/types";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { isList } from "../parameter-check.ts";
import { bind } from "../sessions/parameters.ts";
import type { Statement, Value } from "../sql/statement.ts";
import { toValue } from "../sql/to-value.ts";
import { rethrow, unusableValue } from "./errors.ts";
import type { InArgs, InStatement } from "./types.ts";

type Listed = InStatement | readonly [string, InArgs?];

const inStatement = schema.is(
  "a string or an object with a string `sql` property",
  (value) => typeof value === "string" || typeof Object(value).sql === "string",
);
const inArgs = schema.is("an array or a plain object", (value) => {
  return Array.isArray(value) || Object.prototype.toString.call(value) === "[object Object]";
});
const inValue = schema.is(
  "null, a boolean, a finite number, a 64-bit bigint, a string, bytes or a valid Date",
  (value) => toLibsqlValue(value) !== undefined,
);
const list = schema.is("an array", Array.isArray);

/**
 * Builds a statement, copying its arguments. Throws `QUORATE_ARGUMENT_INVALID` if the statement or
 * its arguments are invalid.
 */
export function statementOf(statement: InStatement, separateArgs?: InArgs): Statement {
  checkArgument(inStatement, "statement", statement);
  const sql = typeof statement === "string" ? statement : statement.sql;
  const args = (typeof statement === "string" ? separateArgs : statement.args) ?? [];
  checkArgument(inArgs, "args", args);
  if (Array.isArray(args)) return bound(sql, Array.from(args, checked));
  const named = Object.entries(args).map(([name, arg]) => [name, checked(arg, name)]);
  return bound(sql, Object.fromEntries(named));
}

export function statementsOf(statements: readonly Listed[]): Statement[] {
  checkArgument(list, "statements", statements);
  return Array.from(statements, (listed) => {
    return isList(listed) ? statementOf(listed[0], listed[1]) : statementOf(listed);
  });
}

function bound(...sqlAndArgs: Parameters<typeof bind>): Statement {
  try {
    return bind(...sqlAndArgs);
  } catch (error) {
    return rethrow(error);
  }
}

function checked(arg: unknown, key: number | string): Value {
  const value = toLibsqlValue(arg);
  try {
    if (value === undefined) checkArgument(inValue, `args[${JSON.stringify(key)}]`, arg);
  } catch (error) {
    throw unusableValue(error, arg);
  }
  return value ?? null;
}

/**
 * Unlike `db.sql`, libsql binds whole numbers as REAL. We do the same, because applications rely on
 * `n / ?` being a floating-point division.
 */
function toLibsqlValue(arg: unknown): Value | undefined {
  if (arg === Infinity || arg === -Infinity) return undefined;
  return toValue(isDate(arg) ? arg.getTime() : arg);
}
