// A private table can only be written by the definition that owns it. Other definitions can borrow
// the table in order to call the owner's commands, but if they wrote to it directly, they could
// grant the same lock twice or reuse a fencing token.

import type { Context, Definition } from "./definition.ts";

// Use the global symbol registry, because the owner may depend on a different installed copy of
// this package.
const OWNER = Symbol.for("quorate.ownsPrivateTables");

type Command<T, Input, Result> = (tables: T, input: Input, context: Context) => Result;

/** Returns a copy of the definition that's allowed to write to its private tables. */
export function owningPrivateTables<D extends object>(definition: D): D {
  return Object.freeze({ ...definition, [OWNER]: true });
}

export function isBorrowed(alias: string, definition: Definition): boolean {
  return definition.tables[alias]?.isPrivate === true && !(OWNER in definition);
}

/**
 * Wraps one of the owner's commands so that it can still write when another definition calls it
 * with borrowed tables.
 */
export function asOwner<T extends object, Input, Result>(
  command: Command<T, Input, Result>,
): Command<T, Input, Result> {
  return (tables, input, context) => {
    const own = Object.entries(tables).map(([alias, table]) => [alias, table.ofOwner ?? table]);
    return command(Object.fromEntries(own), input, context);
  };
}
