// Splits a script into statements. We can't use SQLite for this, because it has to run each
// statement before it can compile the next, which might use a table that an earlier one creates.

import { isBlank } from "../sql/statement.ts";
import { tokensOf } from "../sql/tokens.ts";

const TRIGGER = /^(?:explain (?:query plan )?)?create (?:temp |temporary )?trigger\b/;
/**
 * The number of tokens in the longest trigger prefix, `explain query plan create temporary
 * trigger`.
 */
const HEAD_TOKENS = 6;

/** Splits a script into statements, using the same rules as `sqlite3_complete`. */
export function splitScript(script: string): string[] {
  const statements: string[] = [];
  let start = 0;
  let head: string[] = [];
  let lastTwo = ["", ""];
  for (const { text, index } of tokensOf(script)) {
    // A trigger body contains semicolons, so a trigger definition only ends after `; end`.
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
