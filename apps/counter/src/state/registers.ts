// Registers: JSON values that can be written on condition, and can expire.

import {
  defineState,
  isSameData,
  type PageRequest,
  type ReadableTable,
  rejection,
  table,
  type WritableTable,
} from "@quorate/state";
import type { JsonValue } from "@quorate/server/http";
import { isJson, isName, isTtl, nameRule, ttlRule } from "./inputs.ts";

export type Register = {
  readonly value: JsonValue;
  /** Grows with each write, even after a deletion or a restore. */
  readonly revision: number;
  /** The time to live of the last write, in ms. Absent if the register does not expire. */
  readonly ttlMs?: number;
};
/** A register with the time until its deletion, in ms, if it expires. */
export type InspectedRegister = Register & { readonly remainingMs?: number };
/** A list of revisions. `any` matches every register that exists. */
export type Revisions = readonly number[] | "any";
/**
 * The condition of a write.
 *
 * - A number: the register must have this revision.
 * - `any`: the register must exist.
 * - `none`: the register must not exist.
 * - An object: the register must match `oneOf`, and must not match `noneOf`.
 */
export type ExpectedRevision =
  | number
  | "any"
  | "none"
  | { readonly oneOf?: Revisions; readonly noneOf?: Revisions };
/** The result of a write. `created` is true if the register did not exist before. */
export type Written = { readonly revision: number; readonly created: boolean };

/** The table, the commands and the queries of the registers. */
export const registers = defineState({
  tables: { registers: table<Register>("registers") },
  commands: {
    set({ registers: all }, change: Change<ExpectedRevision>, { revision }) {
      // Only a condition needs the old value, which may be large.
      if (change.expected === undefined) return write(all, change, revision);
      const register = all.get(change.key);
      if (!isExpected(register, change.expected)) return unexpected(register);
      return write(all, change, revision);
    },
    /** Compares values deeply. Without `expected`, the register must not exist. */
    compareAndSet({ registers: all }, change: Change<JsonValue>, { revision }) {
      const register = all.get(change.key);
      if (!isSameData(register?.value, change.expected)) {
        return unexpected(register, register?.value);
      }
      return write(all, change, revision);
    },
    delete({ registers: all }, { key, expected }: Keyed & { expected?: ExpectedRevision }) {
      const register = all.get(key);
      // RFC 9110 13.2.1: a precondition is not evaluated if the request would fail without it.
      if (register === undefined) return rejection("QUORATE_NOT_FOUND");
      if (!isExpected(register, expected)) return unexpected(register);
      all.delete(key);
      return undefined;
    },
  },
  queries: {
    get: ({ registers: all }, key: string) => all.get(key),
    list: ({ registers: all }, request: PageRequest | undefined) => all.page(request),
    // `inspect` adds the remaining time. `get` and `list` omit it, because a watch on those queries
    // would otherwise report a change all the time.
    inspect({ registers: all }, key: string) {
      const register = all.get(key);
      return register && inspected(all, key, register);
    },
    inspectPage({ registers: all }, request: PageRequest | undefined) {
      const page = all.page(request);
      const entries = page.entries.map(([key, each]) => [key, inspected(all, key, each)] as const);
      return { ...page, entries };
    },
  },
});

type Keyed = { readonly key: string };
type Write = Keyed & {
  readonly value: JsonValue;
  /** The register is deleted after this time, in ms. Without it, the register no longer expires. */
  readonly ttlMs?: number | undefined;
};
type Change<Expected> = Write & { readonly expected?: Expected | undefined };

function isExpected(
  register: Register | undefined,
  expected: ExpectedRevision | undefined,
): boolean {
  if (expected === undefined) return true;
  if (typeof expected === "number") return register?.revision === expected;
  if (expected === "any") return register !== undefined;
  if (expected === "none") return register === undefined;
  // A client can send any value. A condition that is not understood must not let a write pass.
  const { oneOf, noneOf } = expected ?? {};
  const lists = [oneOf, noneOf].filter((list) => list !== undefined);
  if (lists.length === 0 || !lists.every((list) => list === "any" || Array.isArray(list))) {
    return false;
  }
  const matches = (list: Revisions): boolean =>
    register !== undefined && (list === "any" || list.includes(register.revision));
  return (oneOf === undefined || matches(oneOf)) && !matches(noneOf ?? []);
}

function write(all: WritableTable<Register>, { key, value, ttlMs }: Write, revision: number) {
  if (!isName(key)) return rejection("QUORATE_REQUEST_INVALID", nameRule);
  if (!isJson(value)) return rejection("QUORATE_REQUEST_INVALID", { field: "value", rule: "JSON" });
  if (ttlMs !== undefined && !isTtl(ttlMs)) {
    return rejection("QUORATE_REQUEST_INVALID", { field: "ttlMs", rule: ttlRule });
  }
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
