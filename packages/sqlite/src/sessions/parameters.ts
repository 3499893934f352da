// Binds parameters using libsql's rules, which are more lenient than those of `node:sqlite`. An
// array can supply named parameters such as `$1`, and an object can contain values that the
// statement doesn't use.

import { isList, noValue, parametersOf } from "../parameter-check.ts";
import type { Statement, Value } from "../sql/statement.ts";

type Args = NonNullable<Statement["args"]>;

/**
 * Returns the statement with its values in a form that `node:sqlite` accepts. Throws
 * `QUORATE_ARGUMENT_INVALID` if a parameter has no value.
 */
export function bind(sql: string, args: Args): Statement {
  const names = parametersOf(sql).all;
  if (isList(args) && args.length < names.length) throw noValue(names[args.length]);
  const hasOnlyNames = !names.includes(null) && args.length === names.length;
  if (isList(args) && !(hasOnlyNames && /[:@$]/.test(sql))) return { sql, args };
  const named: Record<string, Value> = {};
  for (const [at, name] of names.entries()) {
    if (name === null) throw noValue(name);
    const value = isList(args) ? args[at] : lookUp(args, name);
    if (value === undefined) throw noValue(name);
    named[name] = value;
  }
  return { sql, args: named };
}

/** Looks up a parameter's value, accepting keys with any prefix or none. */
function lookUp(args: Readonly<Record<string, Value>>, name: string): Value | undefined {
  const bare = name.slice(1);
  const keys = [name, bare, `:${bare}`, `@${bare}`, `$${bare}`];
  const key = keys.find((candidate) => Object.hasOwn(args, candidate));
  return key === undefined ? undefined : args[key];
}
