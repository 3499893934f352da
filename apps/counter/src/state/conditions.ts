// Preconditions on a register's revision, used for conditional writes.

import * as v from "valibot";

/** A list of revisions, or `any` to match any register that exists. */
export type Revisions = readonly number[] | "any";
/**
 * The precondition for a write:
 *
 * - A number requires the register to be at that revision.
 * - `any` requires the register to exist.
 * - `none` requires the register not to exist.
 * - An object requires the revision to match `oneOf` and not match `noneOf`.
 */
export type ExpectedRevision =
  number | "any" | "none" | { readonly oneOf?: Revisions; readonly noneOf?: Revisions };

/**
 * Validates the `expected` field. Unrecognized conditions are rejected, because ignoring one would
 * make the write unconditional.
 */
export const expectedRevision = v.optional(
  v.custom<ExpectedRevision>(
    isCondition,
    'must be a revision number, "any", "none", or an object with `oneOf` or `noneOf` revision ' +
      "lists",
  ),
);

/**
 * Returns true if a register's revision satisfies the condition. `revision` is undefined if the
 * register doesn't exist.
 */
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
  // Reject byte arrays early, because calling `Object.entries` on megabytes of data would block the
  // leader.
  if (value instanceof Uint8Array) return false;
  const lists = Object.entries(value);
  if (lists.length === 0) return false;
  return lists.every(([name, list]) => (name === "oneOf" || name === "noneOf") && isList(list));
}

function isList(list: unknown): boolean {
  return list === "any" || (Array.isArray(list) && list.every(Number.isSafeInteger));
}
