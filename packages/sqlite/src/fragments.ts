// The tag `sql`, which describes a piece of a statement without running it.
//
// `db.sql` cannot do that, as it does in postgres.js: it runs its statement even without `await`.

import { isPromise } from "node:util/types";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { rejectNested } from "./calls/nested-calls.ts";
import { checkValueCount } from "./parameter-check.ts";
import type { SqlInput } from "./values.ts";

/** The content of `${…}`: the value of a parameter, or a fragment. */
export type SqlPart = SqlInput | SqlFragment;

/** Creates fragments. Its functions throw `QUORATE_ARGUMENT_INVALID` for a wrong argument. */
export type SqlTag = {
  /** Returns a fragment. Each `${value}` is a parameter, and each `${fragment}` becomes SQL. */
  (strings: TemplateStringsArray, ...parts: readonly SqlPart[]): SqlFragment;
  /** Returns the parts with a separator between them. Default: a comma. The list may be empty. */
  readonly join: (parts: readonly SqlPart[], separator?: SqlFragment) => SqlFragment;
  /** Returns one quoted name, such as that of a table or a column. A dot is a part of the name. */
  readonly identifier: (name: string) => SqlFragment;
};

/** A piece of SQL with its values. It can be used any number of times, with any database. */
export class SqlFragment {
  /** The text, with a `?` for each value. */
  readonly sql: string;
  readonly values: readonly SqlInput[];

  /** @internal */
  constructor(text: string, values: readonly SqlInput[]) {
    this.sql = text;
    this.values = values;
  }
}

const template = schema.is(
  "a template, as in sql`select 1`; for a string, use execute",
  (value) => Array.isArray(value) && "raw" in value && !value.includes(undefined),
);
const list = schema.is("an array", Array.isArray);
const fragment = schema.is("a fragment, such as sql` and `", isFragment);
/** SQLite would take a NUL for the end of the statement. */
const identifierName = schema.is(
  "a string that is not empty, and has no NUL",
  (value) => typeof value === "string" && value !== "" && !value.includes("\0"),
);
const comma = new SqlFragment(",", []);
/** The same place in a program always passes the same array. */
const textOfTemplates = new WeakMap<TemplateStringsArray, string>();

/**
 * Creates fragments for `db.sql`, `execute`, `watch` and `batch`. A fragment never runs by itself.
 *
 * @example
 * const filter = item === undefined ? sql`` : sql`where item = ${item}`;
 * await db.sql`select * from orders ${filter}`;
 */
export const sql: SqlTag = Object.assign(
  (strings: TemplateStringsArray, ...parts: readonly SqlPart[]) => fromTemplate(strings, parts),
  { join, identifier },
);

export function fromTemplate(
  strings: TemplateStringsArray,
  parts: readonly SqlPart[],
): SqlFragment {
  checkNoPromises(parts);
  const text = textOf(strings);
  if (areValues(parts)) return new SqlFragment(text, parts);
  // Inside quotes or a comment, the name of an identifier could end them, and continue as SQL.
  checkValueCount(text, parts.length);
  const pieces = parts.map((part, at) => `${strings[at]}${textOfPart(part)}`);
  return new SqlFragment(`${pieces.join("")}${strings.at(-1)}`, parts.flatMap(valuesOfPart));
}

function join(parts: readonly SqlPart[], separator: SqlFragment = comma): SqlFragment {
  checkNoPromises([parts, separator]);
  checkArgument(list, "parts", parts);
  checkArgument(fragment, "separator", separator);
  const all = [...parts].flatMap((part, at) => (at === 0 ? [part] : [separator, part]));
  return new SqlFragment(all.map(textOfPart).join(""), all.flatMap(valuesOfPart));
}

function identifier(name: string): SqlFragment {
  checkArgument(identifierName, "name", name);
  return new SqlFragment(`"${name.replaceAll('"', '""')}"`, []);
}

/** Data cannot be an instance of a class, so the body of a request never becomes SQL. */
export function isFragment(value: unknown): value is SqlFragment {
  return value instanceof SqlFragment;
}

function textOf(strings: TemplateStringsArray): string {
  let text = textOfTemplates.get(strings);
  if (text === undefined) {
    checkArgument(template, "the statement", strings);
    text = strings.join("?");
    textOfTemplates.set(strings, text);
  }
  return text;
}

/**
 * The spaces keep two tokens from becoming one, as in `-` and `-1`. The line break keeps a comment
 * at the end of a fragment from hiding what follows, such as a `where`.
 */
function textOfPart(part: SqlPart): string {
  if (!isFragment(part)) return "?";
  return part.sql.includes("--") ? ` ${part.sql}\n` : ` ${part.sql} `;
}

function valuesOfPart(part: SqlPart): readonly SqlInput[] {
  return isFragment(part) ? part.values : [part];
}

function areValues(parts: readonly SqlPart[]): parts is readonly SqlInput[] {
  return !parts.some(isFragment);
}

function checkNoPromises(parts: readonly unknown[]): void {
  if (!parts.some((part) => Array.isArray(part) || isPromise(part))) return;
  const promises = parts.flat().filter((part) => isPromise(part));
  if (promises.length > 0) rejectNested(promises);
}
