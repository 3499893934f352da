// Classifies SQL statements by their first keyword. This isn't an access check; only the authorizer
// decides what a statement is allowed to do.

import { keywordOf, type Statement } from "./statement.ts";
import { tokensOf } from "./tokens.ts";

const keywords = {
  query: ["select", "values"],
  change: ["insert", "replace", "update", "delete"],
  queryOrChange: ["with"],
  schema: ["create", "alter", "drop"],
  maintenance: ["analyze", "reindex", "vacuum"],
  transaction: ["begin", "commit", "end", "rollback", "savepoint", "release"],
  pragma: ["pragma"],
  explain: ["explain"],
} as const;

export type Category = keyof typeof keywords;

const categories = new Map<string, Category>();
for (const [category, words] of Object.entries(keywords)) {
  // The cast is needed because `Object.entries` widens the keys to `string`.
  for (const word of words) categories.set(word, category as Category);
}

/**
 * Returns the statement's category, or undefined if no SQLite statement starts with its first word.
 */
export function categoryOf(sql: string): Category | undefined {
  return categories.get(keywordOf(sql));
}

export function mayBeQuery(category: Category | undefined): boolean {
  return category === "query" || category === "queryOrChange";
}

export function mayBeChange(category: Category | undefined): boolean {
  return category === "change" || category === "queryOrChange";
}

export function isQuery(sql: string): boolean {
  const category = categoryOf(sql);
  if (category !== "queryOrChange") return category === "query";
  // Look for `into` rather than `replace`, which is also the name of a function. All three words
  // are reserved, so they can't appear as unquoted identifiers.
  return ![...tokensOf(sql)].some(({ text }) => /^(?:into|update|delete)$/.test(text));
}

/**
 * Returns true if the first keyword shows that the statement is a write, so there's no point in
 * trying it on a read-only connection first.
 */
export function beginsLikeWrite({ sql }: Statement): boolean {
  const category = categoryOf(sql);
  if (category === "transaction") return keywordOf(sql) === "savepoint";
  return category === "change" || category === "schema" || category === "maintenance";
}
