// Valibot schemas for individual values, which schema.ts combines into the full configuration
// schema.

import * as v from "valibot";
import { isObject } from "./json.ts";

/** Extra information that can be attached to a schema with `v.metadata`. */
export type Metadata = {
  /**
   * The placeholder shown for the flag's argument in the help text. If a boolean key omits it, the
   * flag is a plain switch.
   */
  readonly argument?: string;
  /** The hint to show when this key fails validation. */
  readonly hint?: string;
};

/**
 * Matches valid node and client names. Cluster names must also match if they're used in
 * certificates.
 */
export const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;
export const nameHint =
  "Use 1 to 64 letters, digits, '.', '_' or '-', starting with a letter or digit.";

/** Attaches the description that appears in the help text and the key reference. */
export function described<Schema extends v.GenericSchema>(schema: Schema, description: string) {
  return v.pipe(schema, v.description(description));
}

/**
 * Valibot's object schemas also accept arrays, so put this ahead of them in a pipe to reject
 * arrays.
 */
export const jsonObject = v.custom<unknown>(isObject, "must be an object");

/** Builds a config section that rejects unknown keys. */
export function section<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(jsonObject, v.strictObject(entries));
}

/** Builds a config section that passes unknown keys on to an adapter for validation. */
export function adapterSection<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(jsonObject, v.looseObject(entries));
}

/**
 * Declares a key that's validated by its adapter. `json` is the JSON Schema used to generate the
 * key's flag.
 */
export function adapterKey(json: Readonly<Record<string, unknown>>) {
  return v.optional(v.pipe(v.unknown(), v.metadata(json)));
}

/** Builds a string schema. `argument` is the placeholder shown in the help text. */
export function text(argument: string) {
  return v.pipe(v.string(), v.metadata({ argument }));
}

export const address = text("address");
export const file = text("file");

export const hostNames = v.pipe(
  v.array(
    v.pipe(
      v.string(),
      v.regex(/^[^\s:/[\]]+$/, ({ received }) => `${received} is not a valid host name`),
    ),
  ),
  v.metadata({
    argument: "name,name",
    hint: 'Use host names without a scheme or port, such as "quorate.example".',
  }),
);

/** Builds a schema for integers greater than or equal to `min`. */
export function wholeNumber(min: number) {
  const max = Number.MAX_SAFE_INTEGER;
  const expected = mustBe(`an integer of at least ${min}`);
  return v.pipe(
    v.number(),
    v.integer(expected),
    v.minValue(min, expected),
    v.maxValue(max, mustBe(`at most ${max}`)),
    v.metadata({ argument: "number" }),
  );
}

function mustBe(expected: string) {
  return ({ received }: v.BaseIssue<unknown>) => `must be ${expected}, but got ${received}`;
}
