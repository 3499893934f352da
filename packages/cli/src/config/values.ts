// The valibot schemas of single values, from which schema.ts builds the configuration.

import * as v from "valibot";
import { isObject } from "./json.ts";

/** What a schema may declare with `v.metadata`. */
export type Metadata = {
  /** The name of the flag's argument in the help text. A boolean without it is a plain switch. */
  readonly argument?: string;
  /** The remedy that an error about this key suggests. */
  readonly hint?: string;
  /** If true, no error quotes the value. */
  readonly isSecret?: boolean;
};

/** The names of nodes and clients, and of clusters with certificates. */
export const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;
export const nameHint =
  "Use 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit.";

/** Adds the description that the help text and the list of keys show. */
export function described<Schema extends v.GenericSchema>(schema: Schema, description: string) {
  return v.pipe(schema, v.description(description));
}

/** The object schemas of valibot accept arrays too, so this schema precedes them in a pipe. */
export const jsonObject = v.custom<unknown>(isObject, "must be an object");

/** An object without unknown keys. */
export function section<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(jsonObject, v.strictObject(entries));
}

/** An object whose other keys go to an adapter, which checks them. */
export function adapterSection<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(jsonObject, v.looseObject(entries));
}

/** A key that its adapter checks. `json` describes it in JSON Schema, for its flag. */
export function adapterKey(json: Readonly<Record<string, unknown>>) {
  return v.optional(v.pipe(v.unknown(), v.metadata(json)));
}

/** A string. `argument` names it in the help text. */
export function text(argument: string) {
  return v.pipe(v.string(), v.metadata({ argument }));
}

export const address = text("address");
export const file = text("file");

export const hostNames = v.pipe(
  v.array(
    v.pipe(
      v.string(),
      v.regex(/^[^\s:/[\]]+$/, ({ received }) => `${received} is not a host name`),
    ),
  ),
  v.metadata({
    argument: "name,name",
    hint: "Write names without scheme and port: quorate.example.",
  }),
);

/** A whole number of at least `min`. */
export function wholeNumber(min: number) {
  const max = Number.MAX_SAFE_INTEGER;
  const expected = mustBe(`a whole number from ${min}`);
  return v.pipe(
    v.number(),
    v.integer(expected),
    v.minValue(min, expected),
    v.maxValue(max, mustBe(`at most ${max}`)),
    v.metadata({ argument: "number" }),
  );
}

function mustBe(expected: string) {
  return ({ received }: v.BaseIssue<unknown>) => `must be ${expected}, found ${received}`;
}
