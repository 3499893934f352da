// Input schemas and limits for the lock and job commands. `Locks` uses them to validate user
// arguments, and the leader validates each command's input again because it may have arrived over
// the network.

import { schema } from "@quorate/contracts/adapter-kit";
import type { StandardSchema } from "@quorate/state";

/**
 * Identifies a claim on a lock. The ID is random so that two callers can't pick the same one by
 * accident.
 */
export type ClaimName = { readonly name: string; readonly id: string };

export type ClaimInput = ClaimName & { readonly owner: string; readonly ttlMs: number };

/** Filtering and pagination options for listing locks or jobs. */
export type ListOptions = {
  /** Only list names that start with this string. By default, all names are listed. */
  readonly prefix?: string | undefined;
  /** The `next` value from the previous page. */
  readonly after?: string | undefined;
  /** The maximum number of entries to return, from 1 to 1000. Defaults to 100. */
  readonly limit?: number | undefined;
};

const textOf = (maxLength: number) =>
  schema.is(
    `a string of 1 to ${maxLength} characters`,
    (value) => typeof value === "string" && value !== "" && value.length <= maxLength,
  );
export const text = textOf(256);
/**
 * Job names have a lower length limit than lock names, because a run's lock is named by appending
 * the due time to the job name.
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

/**
 * Returns a schema for an object with exactly the given fields. Unknown fields are rejected because
 * they're usually typos, and because an attacker could use one to fool an `authorize` callback that
 * checks the wrong field.
 */
export function exactInput<T>(
  fields: Parameters<typeof schema.object<T>>[0],
  checkTogether: (input: T) => ReturnType<schema.Schema> = () => undefined,
): StandardSchema<T> {
  const checkFields = schema.exactObject<T>(fields);
  // The cast is safe because the fields have been checked by then.
  return standardSchema((value, path) => checkFields(value, path) ?? checkTogether(value as T));
}

export function standardSchema<T>(findMismatch: schema.Schema): StandardSchema<T> {
  const validate = (value: unknown) => {
    const mismatch = findMismatch(value, "");
    if (mismatch === undefined) return { value: value as T }; // validated above
    const path = [mismatch.isName ? `field name "${String(mismatch.value)}"` : mismatch.path];
    return { issues: [{ path, message: `must be ${mismatch.expected}` }] };
  };
  return { "~standard": { version: 1, vendor: "quorate", validate } };
}
