// The constructor that a program gets. It opens the replicated file with database.ts, and every
// other database with the original better-sqlite3.
//
// Both kinds of connections have one prototype, which passes each call to the right class. So
// `instanceof`, a subclass and a patch of that prototype work for both.

import { SqliteError } from "../errors.ts";
import { isReplicated } from "../nodes.ts";
import { listenForSignals } from "../signals.ts";
import { Database as Replicated } from "./database.ts";
import type { Options } from "./options.ts";

type Opening = [filename?: string | Buffer, options?: Options];

export type DatabaseConstructor = {
  new (...opening: Opening): Replicated;
  (...opening: Opening): Replicated;
  readonly prototype: Replicated;
  readonly SqliteError: typeof SqliteError;
};

/** `loadOriginal` is called only if a database needs the original. */
export function createConstructor(loadOriginal: () => DatabaseConstructor): DatabaseConstructor {
  let original: DatabaseConstructor | undefined;

  function Database(...opening: Opening): Replicated {
    const subclass = new.target ?? Database;
    if (isReplicated(opening[0])) {
      const connection = Reflect.construct(Replicated, opening, subclass);
      listenForSignals();
      return connection;
    }
    original ??= loadOriginal();
    // The original may have methods that the driver lacks.
    Object.setPrototypeOf(Database.prototype, original.prototype);
    return Reflect.construct(original, opening, subclass);
  }

  const members = Object.getOwnPropertyDescriptors(Replicated.prototype);
  for (const [name, member] of Object.entries<PropertyDescriptor>(members)) {
    if (name === "constructor") continue;
    const value = function (this: object, ...args: unknown[]): unknown {
      const { prototype } = Replicated.hasCreated(this) ? Replicated : (original ?? Replicated);
      return Reflect.apply(Reflect.get(prototype, name), this, args);
    };
    // The original defines its getters on each instance, so they need no forwarding.
    const isGetter = "get" in member;
    Object.defineProperty(Database.prototype, name, isGetter ? member : { ...member, value });
  }
  // The compiler does not know that a function can be called with `new`.
  return Object.assign(Database, { SqliteError }) as unknown as DatabaseConstructor;
}
