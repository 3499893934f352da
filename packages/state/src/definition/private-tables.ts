// Only the definition that owns a private table may write it. Other definitions borrow the table to
// call the owner's commands. A write of their own could grant a lock twice, or repeat its token.

import type { Context, Definition } from "./definition.ts";

// This symbol is registered, because the owner may use another installed copy of this package.
const OWNER = Symbol.for("quorate.ownsPrivateTables");

type Command<T, Input, Result> = (tables: T, input: Input, context: Context) => Result;

/** Returns a definition that may write its private tables. */
export function owningPrivateTables<D extends object>(definition: D): D {
  return Object.freeze({ ...definition, [OWNER]: true });
}

export function isBorrowed(alias: string, definition: Definition): boolean {
  return definition.tables[alias]?.isPrivate === true && !(OWNER in definition);
}

/** Lets a command of the owner write, even if another definition calls it with borrowed tables. */
export function asOwner<T extends object, Input, Result>(
  command: Command<T, Input, Result>,
): Command<T, Input, Result> {
  return (tables, input, context) => {
    const own = Object.entries(tables).map(([alias, table]) => [alias, table.ofOwner ?? table]);
    return command(Object.fromEntries(own), input, context);
  };
}
