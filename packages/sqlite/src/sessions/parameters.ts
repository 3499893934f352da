// Binds values in the way of libsql, where `node:sqlite` is stricter. A list of values may fill
// named parameters such as `$1`, and an object may have values that the statement does not use.

import type { Statement, Value } from "../sql/statement.ts";
import { tokensOf } from "./script.ts";

type Args = NonNullable<Statement["args"]>;

/** SQLite refuses a statement with a higher number, such as `?40000`. */
const MAX_PARAMETERS = 32_766;

/** Returns the statement with values that `node:sqlite` accepts. */
export function bind(sql: string, args: Args): Statement {
  if (isList(args) && (args.length === 0 || !/[:@$]/.test(sql))) return { sql, args };
  const names = parameterNamesOf(sql);
  const hasOnlyNames = !names.includes(null) && args.length === names.length;
  if (isList(args) && !hasOnlyNames) return { sql, args };
  const named: Record<string, Value> = {};
  for (const [at, name] of names.entries()) {
    if (name !== null) named[name] = (isList(args) ? args[at] : lookUp(args, name)) ?? null;
  }
  return { sql, args: named };
}

/** Returns the name of each parameter with its prefix, or null for a plain `?`. */
export function parameterNamesOf(sql: string): (string | null)[] {
  const names: (string | null)[] = [];
  const known = new Set<string>();
  for (const { text, index } of tokensOf(sql)) {
    if (text === "?") names.push(null);
    if (!/^[?:@$]./.test(text)) continue;
    // Names are case-sensitive.
    const name = sql.slice(index, index + text.length);
    if (known.has(name)) continue;
    known.add(name);
    const number = name.startsWith("?") ? Number(name.slice(1)) : names.length + 1;
    while (names.length < Math.min(number, MAX_PARAMETERS)) names.push(null);
    if (names[number - 1] === null) names[number - 1] = name;
  }
  return names;
}

/** The key may have any prefix, or none. */
function lookUp(args: Readonly<Record<string, Value>>, name: string): Value | undefined {
  const bare = name.slice(1);
  const keys = [name, bare, `:${bare}`, `@${bare}`, `$${bare}`];
  const key = keys.find((candidate) => Object.hasOwn(args, candidate));
  return key === undefined ? undefined : args[key];
}

function isList(args: Args): args is readonly Value[] {
  return Array.isArray(args);
}
