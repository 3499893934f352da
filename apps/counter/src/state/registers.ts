// Registers: JSON values that can be written on condition.

import {
  defineState,
  isSameData,
  type PageRequest,
  refusal,
  table,
  type WritableTable,
} from "@quorate/state";
import type { JsonValue } from "@quorate/server/http";
import { isJson, isName, nameRule } from "./inputs.ts";

/** The revision is the log index of the last write, so it never repeats in a later call or batch, also after a deletion. */
export type Register = { readonly value: JsonValue; readonly revision: number };
/** A list of revisions. `any` matches every register that exists. */
export type Revisions = readonly number[] | "any";
/**
 * The revision that a register must have. `any`: it must exist. `none`: it must not exist.
 * With an object, the register must match `oneOf`, and must not match `noneOf`.
 */
export type ExpectedRevision =
  | number
  | "any"
  | "none"
  | { readonly oneOf?: Revisions; readonly noneOf?: Revisions };
/** The result of a write. */
export type Written = { readonly revision: number; readonly created: boolean };

/** The registers of the service. */
export const registers = defineState({
  tables: { registers: table<Register>("registers") },
  commands: {
    set({ registers: all }, { key, value, expected }: Change<ExpectedRevision>, { index }) {
      const register = all.get(key);
      return isExpected(register, expected)
        ? write(all, { key, value, revision: index })
        : unexpected(register);
    },
    /** Compares values deeply. Without `expected`, the register must not exist. */
    compareAndSet({ registers: all }, { key, value, expected }: Change<JsonValue>, { index }) {
      const register = all.get(key);
      if (isSameData(register?.value, expected)) return write(all, { key, value, revision: index });
      return unexpected(register, register?.value);
    },
    delete({ registers: all }, { key, expected }: Keyed & { expected?: ExpectedRevision }) {
      const register = all.get(key);
      // RFC 9110 13.2.1: a precondition is not evaluated if the request would fail without it.
      if (register === undefined) return refusal("QUORATE_NOT_FOUND");
      if (!isExpected(register, expected)) return unexpected(register);
      all.delete(key);
      return undefined;
    },
  },
  queries: {
    get: ({ registers: all }, key: string) => all.get(key),
    list: ({ registers: all }, request: PageRequest | undefined) => all.page(request),
  },
});

type Keyed = { readonly key: string };
type Change<Expected> = Keyed & { readonly value: JsonValue; readonly expected?: Expected };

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

function write(all: WritableTable<Register>, { key, value, revision }: Register & Keyed) {
  if (!isName(key)) return refusal("QUORATE_NAME_INVALID", nameRule);
  if (!isJson(value)) return refusal("QUORATE_REQUEST_INVALID", { field: "value" });
  const created = !all.has(key);
  all.set(key, { value, revision });
  return { revision, created };
}

function unexpected(register: Register | undefined, value?: JsonValue) {
  const facts = { exists: register !== undefined, revision: register?.revision ?? null };
  return refusal("QUORATE_PRECONDITION", { ...facts, ...(value !== undefined && { value }) });
}
