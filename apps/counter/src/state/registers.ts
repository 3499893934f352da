// Registers hold JSON values. They support conditional writes and can optionally expire.

import {
  checked,
  defineState,
  isSameData,
  markAsGuard,
  type ReadableTable,
  rejection,
  table,
  type WritableTable,
} from "@quorate/state";
import type { JsonValue } from "@quorate/server/http";
import * as v from "valibot";
import { expectedRevision, isExpected } from "./conditions.ts";
import { fields, json, pageRequest, recordName, timeToLive } from "./inputs.ts";
import { deletePage, deletionRequest } from "./prefix-deletion.ts";

export type Register = {
  readonly value: JsonValue;
  /** Increases with every write, even across deletions and restores. */
  readonly revision: number;
  /**
   * The TTL set by the most recent write, in milliseconds. Omitted if the register doesn't expire.
   */
  readonly ttlMs?: number;
};
/** A register along with the milliseconds until it expires, if it has a TTL. */
export type InspectedRegister = Register & { readonly remainingMs?: number };
/** The result of a write. `created` is true if the register didn't previously exist. */
export type Written = { readonly revision: number; readonly created: boolean };

/** The input fields for `set`, other than the key and condition. */
export const setFields = {
  value: json,
  ttlMs: timeToLive("The register's TTL in milliseconds. By default it never expires."),
};
const comparison = {
  ...setFields,
  expected: v.optional(
    v.pipe(
      json,
      v.description(
        "The value the register must currently have. If omitted, the register must not exist.",
      ),
    ),
  ),
};
/**
 * The input fields for `compareAndSet`, other than the key. The type is widened because the exact
 * one is too deeply nested to emit in a `.d.ts` file.
 */
export const compareFields: v.ObjectEntries = comparison;

const setInput = fields({ key: recordName, ...setFields, expected: expectedRevision });
const compareInput = fields({ key: recordName, ...comparison });
const deleteInput = fields({ key: recordName, expected: expectedRevision });
const checkInput = fields({ key: recordName, expected: expectedRevision, value: v.optional(json) });

/**
 * The table, commands and queries for registers. Invalid input and unknown fields are rejected with
 * `QUORATE_INPUT_INVALID`, and failed conditions with `QUORATE_PRECONDITION`.
 */
export const registers = defineState({
  tables: { registers: table<Register>("registers") },
  publishedTables: ["registers"],
  commands: {
    /** Sets a register, which expires after `ttlMs`. Omitting `ttlMs` clears any existing TTL. */
    set: checked(setInput, ({ registers: all }, change, { revision }) => {
      // The old value may be large, so only read it if there's a condition to check.
      if (change.expected === undefined) return write(all, change, revision);
      const register = all.get(change.key);
      if (!isExpected(register?.revision, change.expected)) return unexpected(register);
      return write(all, change, revision);
    }),
    /**
     * Sets a register if its current value is deeply equal to `expected`. If `expected` is omitted,
     * the register must not exist.
     */
    compareAndSet: checked(compareInput, ({ registers: all }, change, { revision }) => {
      const register = all.get(change.key);
      if (!isSameData(register?.value, change.expected)) {
        return unexpected(register, register?.value);
      }
      return write(all, change, revision);
    }),
    delete: checked(deleteInput, ({ registers: all }, { key, expected = "any" }) => {
      // Check for a missing register first, because RFC 9110 section 13.2.1 says to ignore
      // preconditions if the request would fail without them.
      if (!all.has(key)) return rejection("QUORATE_NOT_FOUND");
      // The value may be large, so only read it if there's a condition to check.
      if (expected !== "any") {
        const register = all.get(key);
        if (!isExpected(register?.revision, expected)) return unexpected(register);
      }
      all.delete(key);
      return undefined;
    }),
    /**
     * Atomically deletes up to `limit` registers that start with `prefix`, in ascending order. If
     * more remain, the result includes `next`. To delete every register, pass `all: true` instead
     * of `prefix`.
     */
    deletePrefix: checked(deletionRequest, (tables, request) =>
      deletePage(tables.registers, request),
    ),
    /**
     * Checks a condition without writing anything, for use as a guard in an atomic batch. The
     * register must match the `expected` revision (`any` by default), and must also equal `value`
     * if one is given. Returns the register's revision if it exists.
     */
    check: checked(checkInput, ({ registers: all }, { key, expected = "any", value }) => {
      const register = all.get(key);
      if (!isExpected(register?.revision, expected)) return unexpected(register);
      if (value !== undefined && !isSameData(register?.value, value)) {
        return unexpected(register, register?.value);
      }
      return register?.revision;
    }),
  },
  queries: {
    get: checked(recordName, ({ registers: all }, key) => all.get(key)),
    list: checked(pageRequest, ({ registers: all }, request) => all.page(request)),
    // Only the `inspect` queries return the remaining TTL. If `get` and `list` included it, watches
    // on them would constantly report changes.
    inspect: checked(recordName, ({ registers: all }, key) => {
      const register = all.get(key);
      return register && inspected(all, key, register);
    }),
    inspectPage: checked(pageRequest, ({ registers: all }, request) => {
      const page = all.page(request);
      const entries = page.entries.map(([key, each]) => [key, inspected(all, key, each)] as const);
      return { ...page, entries };
    }),
  },
});
markAsGuard(registers.commands.check);

/** The input fields shared by `set` and `compareAndSet`. */
export type Write = Omit<v.InferOutput<typeof setInput>, "expected">;

function write(
  all: WritableTable<Register>,
  { key, value, ttlMs }: Write,
  revision: number,
): Written {
  const created = !all.has(key);
  if (ttlMs === undefined) all.set(key, { value, revision });
  else all.set(key, { value, revision, ttlMs }, { ttlMs });
  return { revision, created };
}

function inspected(
  all: ReadableTable<Register>,
  key: string,
  register: Register,
): InspectedRegister {
  const remainingMs = register.ttlMs === undefined ? undefined : all.remainingMs(key);
  return remainingMs === undefined ? register : { ...register, remainingMs };
}

function unexpected(register: Register | undefined, value?: JsonValue) {
  const details = { exists: register !== undefined, revision: register?.revision ?? null };
  return rejection("QUORATE_PRECONDITION", { ...details, ...(value !== undefined && { value }) });
}
