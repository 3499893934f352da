// `table`, which declares a table, and the types through which commands and queries use a table.
// `engine/table-handle.ts` implements those types.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { Data } from "../data/plain-data.ts";

declare const valueType: unique symbol;

/** The types of the values that a table can hold. Instead of storing undefined, delete the key. */
export type Storable = string | number | bigint | boolean | object | null;

/**
 * The constraint for the values of a table. Unlike `Data`, it accepts interfaces. With a date, a
 * map, a set or any other object with methods, the table fails to compile.
 */
export type PlainData<Value> = Data | (Storable & NoFunction & PlainProperties<Value>);

type NoFunction = { readonly [Symbol.hasInstance]?: never };
type PlainProperties<Value> = { [Name in keyof Value]: PlainProperty<Value[Name]> };
type PlainProperty<Property> = unknown extends Property
  ? Property
  : Property extends Data | undefined
    ? Property
    : Property extends symbol | ((...parameters: never) => unknown)
      ? "tables hold only plain data: convert dates, maps, sets and classes"
      : PlainProperties<Property>;

/**
 * A table of a replicated state. Definitions that use the same `Table` object share its records.
 */
export type Table<Value extends Storable> = {
  /** The name in the log and in snapshots. */
  readonly name: string;
  /** True if only commands and queries can read the table. It has no change feed and no rows. */
  readonly isPrivate?: boolean;
  /** Only carries the type of the values. The property does not exist at run time. */
  readonly [valueType]?: Value;
};

/** A table of a library whose records are not for its users. */
type PrivateTable<Value extends Storable> = Table<Value> & { readonly isPrivate: true };

/** The tables of a definition, by the names that its functions use. */
export type Tables = { readonly [name: string]: Table<Storable> };

/**
 * A table in a query. Each read returns a new copy, so changing a value does not change the table.
 */
export type ReadableTable<Value> = {
  /** The number of keys. */
  readonly size: number;
  /** Returns the value of a key, or undefined. */
  get(key: string): Value | undefined;
  /** Returns true if the key has a value. */
  has(key: string): boolean;
  /**
   * Returns the time until a record expires, in ms, or undefined if it is absent or has no `ttlMs`.
   * Returns 0 for a record whose deletion is due, but has not been written.
   */
  remainingMs(key: string): number | undefined;
  /** Returns all keys with their values, in the order of `page`. Decodes the whole table. */
  entries(): IterableIterator<readonly [key: string, value: Value]>;
  /**
   * Returns keys in ascending order of their UTF-16 code units, with their values. The time does
   * not grow with the table. A page ends at `limit` entries or about 1 MiB.
   *
   * Throws `QUORATE_INPUT_INVALID`, so a query may pass its input on unchecked.
   */
  page(request?: PageRequest): Page<Value>;
};

/** The length of the longest key, in UTF-16 code units. */
export const maxKeyLength = 4096;

/** The largest `limit` of a page. */
export const maxPageEntries = 1000;

/** Selects a page of a table. */
export type PageRequest = {
  /** Selects the keys that begin with this string. Default: all keys. */
  readonly prefix?: string | undefined;
  /** Selects the keys after this key, which need not exist. Pass `next` of the previous page. */
  readonly after?: string | undefined;
  /** The largest number of entries, 1 to 1000. Default 100. */
  readonly limit?: number | undefined;
};

/** Consecutive keys of a table. */
export type Page<Value> = {
  readonly entries: readonly (readonly [key: string, value: Value])[];
  /** The `after` of the next page. Absent on the last page. */
  readonly next?: string;
};

/** Options of a write. */
export type SetOptions = {
  /**
   * The time to live, 0 or more, in ms of `context.elapsedMs`. The leader then deletes the record,
   * which stays visible until that deletion commits. Without this option, the record does not
   * expire, even if it had a time to live before.
   */
  readonly ttlMs?: number | undefined;
};

/** A table in a command. */
export type WritableTable<Value> = ReadableTable<Value> & {
  /**
   * Stores a copy of a value: plain data of at most 128 levels and 16 MiB of memory.
   *
   * Throws `QUORATE_INPUT_INVALID/notPlainData` if the value is not plain data or the key is longer
   * than 4,096 code units, `QUORATE_STATE_FULL` if the state would exceed `maxStateBytes`, and
   * `QUORATE_TOO_LARGE` if the writes of the call would exceed `maxEffectBytes`.
   */
  set(key: string, value: Value, options?: SetOptions): void;
  /** Removes a key. Returns true if it had a value. */
  delete(key: string): boolean;
};

/** The tables that a query gets. */
export type ReadableTables<T> = { readonly [Name in keyof T]: ReadableTable<ValueOf<T[Name]>> };

/** The tables that a command gets. */
export type WritableTables<T> = { readonly [Name in keyof T]: WritableTable<ValueOf<T[Name]>> };

/** The type of the values of a table. */
export type ValueOf<T> = T extends Table<infer Value> ? Value : never;

/**
 * Declares a table. `name` identifies its records in every release, so it must not change when the
 * variable does. Names that begin with `quorate.` are reserved.
 *
 * @example
 * const stock = table<{ readonly count: number }>("stock");
 */
export function table<Value extends PlainData<Value>>(name: string): Table<Value> {
  checkArgument(schema.string, "name", name);
  return Object.freeze({ name });
}

/** Declares a table that only commands and queries can read. It has no change feed and no rows. */
export function privateTable<Value extends PlainData<Value>>(name: string): PrivateTable<Value> {
  return Object.freeze({ name, isPrivate: true });
}
