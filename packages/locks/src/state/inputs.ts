// The inputs of the commands, with their bounds. `Locks` checks the arguments of the user against
// these schemas, and the leader checks the input of each command again, because it comes from a
// socket.

import { schema } from "@quorate/contracts/adapter-kit";
import type { StandardSchema } from "@quorate/state";

/** Identifies a claim on a lock. The id is random, so no other caller uses it by accident. */
export type ClaimName = { readonly name: string; readonly id: string };

export type ClaimInput = ClaimName & { readonly owner: string; readonly ttlMs: number };

/** Selects a page of locks or jobs. */
export type ListOptions = {
  /** Selects the names that begin with this string. Default: all names. */
  readonly prefix?: string | undefined;
  /** The `next` of the previous page. */
  readonly after?: string | undefined;
  /** The largest number of entries, 1 to 1000. Default 100. */
  readonly limit?: number | undefined;
};

const textOf = (maxLength: number) =>
  schema.is(
    `a string of 1 to ${maxLength} characters`,
    (value) => typeof value === "string" && value !== "" && value.length <= maxLength,
  );
export const text = textOf(256);
/**
 * Shorter than the name of a lock, because the lock of a run appends the due time to the name of
 * the job.
 */
export const jobName = textOf(240);
export const MAX_TTL_MS = 86_400_000;
export const ttlMs = schema.wholeNumber({ from: 100, to: MAX_TTL_MS });
export const natural = schema.wholeNumber({ from: 0 });
export const claimName = { name: text, id: text };
export const claim = { ...claimName, owner: text, ttlMs };
export const everyMs = schema.wholeNumber({ from: 100 });
export const jobRules = {
  noOverlap: schema.optional(schema.flag),
  maxAttempts: schema.optional(schema.wholeNumber({ from: 1, to: 100 })),
  maxRuns: schema.optional(natural),
  minGapMs: schema.optional(natural),
};
export const listOptions = {
  prefix: schema.optional((value, path) => (value === "" ? undefined : text(value, path))),
  after: schema.optional(text),
  limit: schema.optional(schema.wholeNumber({ from: 1, to: 1000 })),
};

/** Returns the schema of an object with these fields, and possibly others. */
export function inputSchema<T>(fields: Parameters<typeof schema.object<T>>[0]): StandardSchema<T> {
  return standardSchema(schema.object<T>(fields));
}

/** For the inputs that users write themselves, in which a misspelled field must not be ignored. */
export function exactInput<T>(fields: Parameters<typeof schema.object<T>>[0]): StandardSchema<T> {
  return standardSchema(schema.exactObject<T>(fields));
}

export function standardSchema<T>(findMismatch: schema.Schema): StandardSchema<T> {
  const validate = (value: unknown) => {
    const mismatch = findMismatch(value, "");
    if (mismatch === undefined) return { value: value as T }; // the check above has passed
    const path = [mismatch.isName ? `the field ${String(mismatch.value)}` : mismatch.path];
    return { issues: [{ path, message: `must be ${mismatch.expected}` }] };
  };
  return { "~standard": { version: 1, vendor: "quorate", validate } };
}
