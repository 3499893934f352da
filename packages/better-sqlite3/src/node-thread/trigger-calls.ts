// Finds the functions that a trigger calls, since SQLite doesn't resolve them until the trigger
// fires.
//
// A name followed by a parenthesis could also be a table, a type or a keyword. To tell them apart,
// we replace the name with text that's only valid in place of a function call, and see whether
// SQLite can still parse the trigger.

import type { DatabaseSync } from "node:sqlite";
import { keywordOf, tokensOf } from "@quorate/sqlite/internal";

/**
 * Returns the lowercase names of the functions that a trigger calls, or an empty list if `sql`
 * doesn't create a trigger.
 */
export function functionsOfTrigger(sql: string): string[] {
  const body = bodyOf(sql);
  if (body === undefined) return [];
  const sqlite = process.getBuiltinModule("node:sqlite");
  using scratch = new sqlite.DatabaseSync(":memory:");
  scratch.exec("create table t (a)");
  const tokens = Array.from(tokensOf(body));
  const calls = tokens.filter(({ text, index }, at) => {
    const parsesAs = (replacement: string) =>
      parses(scratch, `${body.slice(0, index)} ${replacement} ${body.slice(index + text.length)}`);
    // The REGEXP operator implicitly calls `regexp()`, which isn't built into SQLite.
    if (text === "regexp" && parsesAs("between 1 and")) return true;
    return tokens[at + 1]?.text === "(" && parsesAs(`${text}(distinct 1) + ${text}`);
  });
  return calls.map(({ text }) => (/^["`[]/.test(text) ? text.slice(1, -1) : text));
}

/** Returns a trigger's `WHEN` clause and body, or undefined if `sql` doesn't create a trigger. */
function bodyOf(sql: string): string | undefined {
  if (keywordOf(sql) !== "create") return undefined;
  const tokens = Array.from(tokensOf(sql));
  const words = tokens.map(({ text }) => text);
  if (!/^[; ]*create (?:temp |temporary )?trigger /.test(words.join(" "))) return undefined;
  const afterTable = tokens.slice(words.indexOf("on") + 2);
  const first = afterTable.find(({ text }) => text === "when" || text === "begin");
  return first && sql.slice(first.index);
}

function parses(scratch: DatabaseSync, body: string): boolean {
  try {
    scratch.prepare(`create trigger probe after insert on t ${body}`);
    return true;
  } catch {
    return false;
  }
}
