// What the first word of a statement tells about it. Only the authorizer checks access.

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
  // `Object.entries` loses the type of the keys.
  for (const word of words) categories.set(word, category as Category);
}

/** Returns undefined if SQLite has no statement that begins with this word. */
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
  // `replace` alone may be the function. These words are reserved.
  return ![...tokensOf(sql)].some(({ text }) => /^(?:into|update|delete)$/.test(text));
}

/** True if the first word shows that an attempt on a read-only connection would be in vain. */
export function beginsLikeWrite({ sql }: Statement): boolean {
  const category = categoryOf(sql);
  if (category === "transaction") return keywordOf(sql) === "savepoint";
  return category === "change" || category === "schema" || category === "maintenance";
}
