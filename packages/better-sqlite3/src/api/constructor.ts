// Builds the `Database` constructor that applications see. It opens the replicated file with
// database.ts and hands every other database to the original better-sqlite3.
//
// Both kinds of connection share one prototype, which forwards each call to the right class. This
// way `instanceof`, subclassing and monkey-patching work for both.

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

/**
 * Creates the `Database` constructor. `loadOriginal` isn't called until the application opens a
 * database that isn't replicated.
 */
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
    // Inherit from the original, since it may have methods that this driver doesn't implement.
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
    // Getters don't need forwarding, because the original defines them on each instance.
    const isGetter = "get" in member;
    Object.defineProperty(Database.prototype, name, isGetter ? member : { ...member, value });
  }
  // The cast is needed because TypeScript doesn't treat a plain function as a constructor.
  return Object.assign(Database, { SqliteError }) as unknown as DatabaseConstructor;
}
