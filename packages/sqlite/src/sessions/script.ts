// Splits a script into its statements. SQLite can do that only while it runs them, because a
// statement may use a table that an earlier statement creates.

import { isBlank } from "../sql/statement.ts";
import { tokensOf } from "../sql/tokens.ts";

const TRIGGER = /^(?:explain (?:query plan )?)?create (?:temp |temporary )?trigger\b/;
/** The length of `explain query plan create temporary trigger`. */
const HEAD_TOKENS = 6;

/** Returns the statements of a script, by the rules of `sqlite3_complete`. */
export function splitScript(script: string): string[] {
  const statements: string[] = [];
  let start = 0;
  let head: string[] = [];
  let lastTwo = ["", ""];
  for (const { text, index } of tokensOf(script)) {
    // The body of a trigger contains semicolons, and ends with `; end`.
    const isEnd = text === ";" && (lastTwo.join("") === ";end" || !TRIGGER.test(head.join(" ")));
    if (isEnd) {
      statements.push(script.slice(start, index + 1));
      start = index + 1;
      head = [];
    } else if (head.length < HEAD_TOKENS) {
      head.push(text);
    }
    lastTwo = [lastTwo[1] ?? "", text];
  }
  statements.push(script.slice(start));
  return statements.filter((statement) => !isBlank(statement));
}
