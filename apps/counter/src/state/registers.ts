// Registers: JSON values that can be written on condition, and can expire.

import {
  checked,
  defineState,
  isSameData,
  type ReadableTable,
  rejection,
  table,
  type WritableTable,
} from "@quorate/state";
import type { JsonValue } from "@quorate/server/http";
import * as v from "valibot";
import { expectedRevision, isExpected } from "./conditions.ts";
import { fields, json, pageRequest, recordName, timeToLive } from "./inputs.ts";

export type Register = {
  readonly value: JsonValue;
  /** Grows with each write, even after a deletion or a restore. */
  readonly revision: number;
  /** The time to live of the last write, in ms. Absent if the register does not expire. */
  readonly ttlMs?: number;
};
/** A register with the time until its deletion, in ms, if it expires. */
export type InspectedRegister = Register & { readonly remainingMs?: number };
/** The result of a write. `created` is true if the register did not exist before. */
export type Written = { readonly revision: number; readonly created: boolean };

/** The fields of `set`, besides the key and the condition. */
export const setFields = {
  value: json,
  ttlMs: timeToLive("The register is deleted after this time, in ms. Default: it does not expire."),
};
const comparison = {
  ...setFields,
  expected: v.optional(v.pipe(json, v.description("If absent, the register must not exist."))),
};
/** The fields of `compareAndSet`, besides the key. Their exact type is too deep for a `.d.ts`. */
export const compareFields: v.ObjectEntries = comparison;

const setInput = fields({ key: recordName, ...setFields, expected: expectedRevision });
const compareInput = fields({ key: recordName, ...comparison });
const deleteInput = fields({ key: recordName, expected: expectedRevision });
const checkInput = fields({ key: recordName, expected: expectedRevision, value: v.optional(json) });

/**
 * The table, the commands and the queries of the registers. They reject a wrong input or an unknown
 * field with `QUORATE_INPUT_INVALID`, and a condition that fails with `QUORATE_PRECONDITION`.
 */
export const registers = defineState({
  tables: { registers: table<Register>("registers") },
  commands: {
    /** The register is deleted after `ttlMs`. Without that field, it no longer expires. */
    set: checked(setInput, ({ registers: all }, change, { revision }) => {
      // Only a condition needs the old value, which may be large.
      if (change.expected === undefined) return write(all, change, revision);
      const register = all.get(change.key);
      if (!isExpected(register?.revision, change.expected)) return unexpected(register);
      return write(all, change, revision);
    }),
    /** Compares values deeply. Without `expected`, the register must not exist. */
    compareAndSet: checked(compareInput, ({ registers: all }, change, { revision }) => {
      const register = all.get(change.key);
      if (!isSameData(register?.value, change.expected)) {
        return unexpected(register, register?.value);
      }
      return write(all, change, revision);
    }),
    delete: checked(deleteInput, ({ registers: all }, { key, expected = "any" }) => {
      const register = all.get(key);
      // RFC 9110 13.2.1: a precondition is not evaluated if the request would fail without it.
      if (register === undefined) return rejection("QUORATE_NOT_FOUND");
      if (!isExpected(register.revision, expected)) return unexpected(register);
      all.delete(key);
      return undefined;
    }),
    /**
     * Guards an atomic batch, and writes nothing. The register must have the `expected` revision,
     * by default any, and also the `value` if that is given. Returns its revision, if it exists.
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
    // `inspect` adds the remaining time. `get` and `list` omit it, because a watch on those queries
    // would otherwise report a change all the time.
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

/** The fields that `set` and `compareAndSet` share. */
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
