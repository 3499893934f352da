// The conditions on the revision of a register.

import * as v from "valibot";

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

/** The field `expected`. A condition that is not understood must not let a write pass. */
export const expectedRevision = v.optional(
  v.custom<ExpectedRevision>(
    isCondition,
    'must be a revision, "any", "none", or { oneOf, noneOf } with lists of revisions',
  ),
);

/** `revision` is undefined if the register does not exist. */
export function isExpected(revision: number | undefined, expected: ExpectedRevision): boolean {
  if (typeof expected === "number") return revision === expected;
  if (expected === "any") return revision !== undefined;
  if (expected === "none") return revision === undefined;
  const { oneOf, noneOf = [] } = expected;
  const matches = (list: Revisions): boolean =>
    revision !== undefined && (list === "any" || list.includes(revision));
  return (oneOf === undefined || matches(oneOf)) && !matches(noneOf);
}

function isCondition(value: unknown): boolean {
  if (value === "any" || value === "none") return true;
  if (typeof value !== "object" || value === null) return Number.isSafeInteger(value);
  // Listing the entries of megabytes would block the leader.
  if (value instanceof Uint8Array) return false;
  const lists = Object.entries(value);
  if (lists.length === 0) return false;
  return lists.every(([name, list]) => (name === "oneOf" || name === "noneOf") && isList(list));
}

function isList(list: unknown): boolean {
  return list === "any" || (Array.isArray(list) && list.every(Number.isSafeInteger));
}
