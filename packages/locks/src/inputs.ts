// The inputs of the commands with their bounds. The API checks them before it sends a call, and the
// leader before it runs the command.

import { shape } from "@quorate/contracts/adapter-kit";
import type { StandardSchema } from "@quorate/state";

/** Identifies a claim on a lock. The id is random, so no other caller uses it by accident. */
export type ClaimName = { readonly name: string; readonly id: string };

export type ClaimInput = ClaimName & { readonly owner: string; readonly ttlMs: number };

const textOf = (maxLength: number) =>
  shape.is(
    `a string of 1 to ${maxLength} characters`,
    (value) => typeof value === "string" && value !== "" && value.length <= maxLength,
  );
export const text = textOf(256);
/** The name of a run's lock also contains the due time. */
export const jobName = textOf(240);
export const ttlMs = shape.wholeNumber({ from: 100, to: 24 * 60 * 60 * 1000 });
export const natural = shape.wholeNumber({ from: 0 });
export const claimName = { name: text, id: text };
export const claim = { ...claimName, owner: text, ttlMs };

/** Returns the schema of an object with these members. */
export function schema<T>(members: Parameters<typeof shape.object<T>>[0]): StandardSchema<T> {
  const findMismatch = shape.object<T>(members);
  const validate = (value: unknown) => {
    const mismatch = findMismatch(value, "");
    if (mismatch === undefined) return { value: value as T }; // it has the shape
    return { issues: [{ path: [mismatch.path], message: `must be ${mismatch.expected}` }] };
  };
  return { "~standard": { version: 1, vendor: "quorate", validate } };
}
