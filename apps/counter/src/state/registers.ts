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

/**
 * The revision grows with each write, also after a deletion or a restore. It is the log index of
 * the write, plus an offset that each restore raises.
 */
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

/** A restore skips at least so many revisions: the lost cluster may have used them. */
const RESTORE_MARGIN = 2 ** 40;
/** Limits the effect of a wrong clock, so that revisions stay exact numbers. */
const MAX_OFFSET_BY_CLOCK = 2 ** 52;

/** The registers of the service. */
export const registers = defineState({
  tables: {
    registers: table<Register>("registers"),
    revisions: table<number>("registerRevisions"),
  },
  onRestore({ revisions }, restoredAt) {
    // The time separates two restores of one backup.
    const byClock = Math.min(restoredAt * 1000, MAX_OFFSET_BY_CLOCK);
    const byMargin = (revisions.get("offset") ?? 0) + RESTORE_MARGIN;
    revisions.set("offset", Math.max(byClock, byMargin));
  },
  commands: {
    set(tables, { key, value, expected }: Change<ExpectedRevision>, { index }) {
      const register = tables.registers.get(key);
      return isExpected(register, expected)
        ? write(tables, { key, value, index })
        : unexpected(register);
    },
    /** Compares values deeply. Without `expected`, the register must not exist. */
    compareAndSet(tables, { key, value, expected }: Change<JsonValue>, { index }) {
      const register = tables.registers.get(key);
      if (isSameData(register?.value, expected)) return write(tables, { key, value, index });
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

type Tables = {
  readonly registers: WritableTable<Register>;
  readonly revisions: WritableTable<number>;
};
type Keyed = { readonly key: string };
type Write = Keyed & { readonly value: JsonValue; readonly index: number };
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

function write({ registers: all, revisions }: Tables, { key, value, index }: Write) {
  if (!isName(key)) return refusal("QUORATE_NAME_INVALID", nameRule);
  if (!isJson(value)) return refusal("QUORATE_REQUEST_INVALID", { field: "value" });
  const revision = (revisions.get("offset") ?? 0) + index;
  const created = !all.has(key);
  all.set(key, { value, revision });
  return { revision, created };
}

function unexpected(register: Register | undefined, value?: JsonValue) {
  const facts = { exists: register !== undefined, revision: register?.revision ?? null };
  return refusal("QUORATE_PRECONDITION", { ...facts, ...(value !== undefined && { value }) });
}
