// Finds the functions that a trigger calls. SQLite looks them up only when the trigger fires.
//
// A name before a parenthesis may also be a table, a type or a keyword. SQLite's parser decides:
// the name is replaced with text that is valid only in the place of a call.

import type { DatabaseSync } from "node:sqlite";
import { keywordOf, tokensOf } from "@quorate/sqlite/internal";

/** Returns the names in lower case. The list is empty unless `sql` creates a trigger. */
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
    // This operator calls a function that SQLite lacks.
    if (text === "regexp" && parsesAs("between 1 and")) return true;
    return tokens[at + 1]?.text === "(" && parsesAs(`${text}(distinct 1) + ${text}`);
  });
  return calls.map(({ text }) => (/^["`[]/.test(text) ? text.slice(1, -1) : text));
}

/** Returns the `WHEN` clause and the statements of a trigger. */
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
