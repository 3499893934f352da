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

/** The names of clusters, nodes and clients. */
export const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;
export const nameHint =
  "Use 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit.";

/** Adds the description that the help text, the JSON schema and the list of keys show. */
export function described<Schema extends v.GenericSchema>(schema: Schema, description: string) {
  return v.pipe(schema, v.description(description));
}

/** The object schemas of valibot accept arrays too, so this schema precedes them in a pipe. */
export const jsonObject = v.custom<unknown>(isObject, "must be an object");

/** An object without unknown keys. */
export function section<Entries extends v.ObjectEntries>(entries: Entries) {
  return v.pipe(jsonObject, v.strictObject(entries));
}

/** A string. `argument` names it in the help text. */
export function text(argument: string) {
  return v.pipe(v.string(), v.metadata({ argument }));
}

export const address = text("address");
export const file = text("file");

export const name = v.pipe(
  v.string(),
  v.regex(namePattern, ({ received }) => `${received} is not a valid name`),
  v.metadata({ argument: "name", hint: nameHint }),
);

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

export const stringOrStrings = v.union(
  [v.string(), v.array(v.string())],
  "must be a string or an array of strings",
);

/** A boolean whose flag takes an argument, so that the flag can also turn it off. */
export const trueOrFalse = v.pipe(v.boolean(), v.metadata({ argument: "true|false" }));

/** A whole number from `min` to `max`, both inclusive. */
export function wholeNumber(min: number, max = Number.MAX_SAFE_INTEGER) {
  const expected = mustBe(`a whole number from ${min}`);
  return v.pipe(
    v.number(),
    v.integer(expected),
    v.minValue(min, expected),
    v.maxValue(max, mustBe(`at most ${max}`)),
    v.metadata({ argument: "number" }),
  );
}

export const milliseconds = v.pipe(wholeNumber(1, 3_600_000), v.metadata({ argument: "ms" }));

export const millisecondsRange = v.pipe(
  v.strictTuple([milliseconds, milliseconds], "must be two numbers, [minimum, maximum]"),
  v.check(
    ([min, max]) => min < max,
    ({ input }) => `must be [minimum, maximum] with minimum < maximum, found [${input.join(", ")}]`,
  ),
  v.metadata({ argument: "min,max", hint: "Use whole milliseconds, for example [150, 300]." }),
);

const mustBeShare = mustBe("a share of elapsed time from 0 to below 1");

export const shareOfTime = v.pipe(
  v.number(),
  v.minValue(0, mustBeShare),
  v.ltValue(1, mustBeShare),
  v.metadata({ argument: "share" }),
);

function mustBe(expected: string) {
  return ({ received }: v.BaseIssue<unknown>) => `must be ${expected}, found ${received}`;
}
