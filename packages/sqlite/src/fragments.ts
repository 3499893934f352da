// The `sql` tag, which builds a statement fragment without running it.
//
// Unlike in postgres.js, `db.sql` can't be used for this, because it runs its statement even if
// it's never awaited.

import { isPromise } from "node:util/types";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { rejectNested } from "./calls/nested-calls.ts";
import { checkValueCount } from "./parameter-check.ts";
import type { SqlInput } from "./values.ts";

/** Anything that can be interpolated with `${…}`: a parameter value or a fragment. */
export type SqlPart = SqlInput | SqlFragment;

/** Creates SQL fragments. Invalid arguments throw `QUORATE_ARGUMENT_INVALID`. */
export type SqlTag = {
  /**
   * Returns a fragment. Each `${value}` is bound as a parameter, and each `${fragment}` is spliced
   * in as SQL.
   */
  (strings: TemplateStringsArray, ...parts: readonly SqlPart[]): SqlFragment;
  /** Joins parts with a separator, which defaults to a comma. The list can be empty. */
  readonly join: (parts: readonly SqlPart[], separator?: SqlFragment) => SqlFragment;
  /**
   * Quotes a single identifier, such as a table or column name. Dots are treated as part of the
   * name.
   */
  readonly identifier: (name: string) => SqlFragment;
};

/**
 * A piece of SQL and its parameter values. A fragment can be reused any number of times, with any
 * database.
 */
export class SqlFragment {
  /** The SQL text, with a `?` placeholder for each value. */
  readonly sql: string;
  readonly values: readonly SqlInput[];

  /** @internal */
  constructor(text: string, values: readonly SqlInput[]) {
    this.sql = text;
    this.values = values;
  }
}

const template = schema.is(
  "a template literal, as in sql`select 1`; to run a string, use `execute`",
  (value) => Array.isArray(value) && "raw" in value && !value.includes(undefined),
);
const list = schema.is("an array", Array.isArray);
const fragment = schema.is("a fragment, such as sql` and `", isFragment);
/** NUL characters aren't allowed, because SQLite would treat one as the end of the statement. */
const identifierName = schema.is(
  "a non-empty string without NUL characters",
  (value) => typeof value === "string" && value !== "" && !value.includes("\0"),
);
const comma = new SqlFragment(",", []);
/**
 * Caches the text of each template. JavaScript passes the same array every time a given call site
 * runs.
 */
const textOfTemplates = new WeakMap<TemplateStringsArray, string>();

/**
 * Creates fragments for use with `db.sql`, `execute`, `watch` and `batch`. Creating a fragment
 * doesn't run it.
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
  // Reject interpolation inside quotes or comments. An identifier could otherwise close the quote
  // or comment and inject SQL.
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

/**
 * Uses `instanceof` to prevent SQL injection. Plain data, such as a request body, can never be an
 * instance of this class.
 */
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
 * Pads fragments with spaces so that adjacent tokens such as `-` and `-1` don't merge. If the
 * fragment might end in a comment, adds a newline so that whatever follows, such as a `where`
 * clause, isn't commented out.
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
