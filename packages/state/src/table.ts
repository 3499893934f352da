// Tables as a definition declares them and as its functions see them: by name, with the type of their values.

import { checkArgument, shape } from "@quorate/contracts/adapter-kit";

declare const valueType: unique symbol;

/** Every value that a table can hold. Absence is expressed by deleting the key. */
export type Storable = string | number | bigint | boolean | object | null;

/**
 * A table of a replicated state: a name, and the type of its values. The object is the table's identity: definitions that
 * use the same object share the table.
 */
export type Table<Value extends Storable> = {
  /** The name in snapshots. */
  readonly name: string;
  /** Carries the type; there is no such member at run time. */
  readonly [valueType]?: Value;
};

/** The tables of a definition, by the names that its functions use. */
export type Tables = { readonly [name: string]: Table<Storable> };

/** A table in a query: keys in the order in which they were added, values frozen. */
export type ReadableTable<Value> = {
  /** The number of keys. */
  readonly size: number;
  /** Returns the value of a key, or undefined. */
  get(key: string): Readonly<Value> | undefined;
  /** Returns true if the key has a value. */
  has(key: string): boolean;
  /** Returns all keys with their values. Walks the whole table: 40 ms for a million keys. */
  entries(): IterableIterator<readonly [key: string, value: Readonly<Value>]>;
  /**
   * Returns keys in ascending order of their UTF-16 code units, with their values. The time does not grow with the table.
   * A page ends at `limit` entries or about 1 MiB. Throws `QUORATE_INPUT_INVALID`, so a query may pass its input on unchecked.
   */
  page(request?: PageRequest): Page<Value>;
};

/** The largest `limit` of a page. */
export const maxPageEntries = 1000;

/** Selects a page of a table. */
export type PageRequest = {
  /** Only keys that begin with it. Default: all keys. */
  readonly prefix?: string | undefined;
  /** Only greater keys: the `next` of the previous page. This key need not exist. */
  readonly after?: string | undefined;
  /** The largest number of entries, 1 to 1000. Default 100. */
  readonly limit?: number | undefined;
};

/** Consecutive keys of a table. */
export type Page<Value> = {
  readonly entries: readonly (readonly [key: string, value: Readonly<Value>])[];
  /** The `after` of the next page. Absent on the last page. */
  readonly next?: string;
};

/** A table in a command. */
export type WritableTable<Value> = ReadableTable<Value> & {
  /**
   * Stores a frozen copy of a value: plain data of at most 128 levels and 16 MiB. A key that was absent is added at the end.
   *
   * Throws `QUORATE_DATA_INVALID` if the value is not plain data, and `QUORATE_STATE_FULL` if the state would exceed its size.
   */
  set(key: string, value: Value): void;
  /** Removes a key. Returns true if it had a value. */
  delete(key: string): boolean;
};

/** The tables that a query gets. */
export type ReadableTables<T> = { readonly [Name in keyof T]: ReadableTable<ValueOf<T[Name]>> };

/** The tables that a command gets. */
export type WritableTables<T> = { readonly [Name in keyof T]: WritableTable<ValueOf<T[Name]>> };

type ValueOf<T> = T extends Table<infer Value> ? Value : never;

/**
 * Declares a table. `name` identifies it in snapshots: it must not change when the variable does.
 *
 * @example
 * const stock = table<{ readonly count: number }>("stock");
 */
export function table<Value extends Storable>(name: string): Table<Value> {
  checkArgument(shape.string, "name", name);
  return Object.freeze({ name });
}
