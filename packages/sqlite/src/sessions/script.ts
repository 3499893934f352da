// Splits a script into its statements. SQLite can do that only while it runs them, because a
// statement may use a table that an earlier statement creates.

import { isBlank } from "../sql/statement.ts";

/** A comment, a string, a quoted name, a parameter, a word, or any other visible character. */
const TOKEN =
  /--[^\n]*|\/\*[^]*?(?:\*\/|$)|'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|\?\d+|[:@]?[\w$\u0080-\uffff]+|\S/g;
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

/** Yields the tokens in lower case, without the comments. */
export function* tokensOf(sql: string): Generator<{ text: string; index: number }> {
  for (const { 0: token, index } of sql.matchAll(TOKEN)) {
    const isComment = token.startsWith("--") || token.startsWith("/*");
    if (!isComment) yield { text: token.replaceAll(/[A-Z]+/g, lowerCase), index };
  }
}

/** Only for ASCII, because the lower case of another letter may have another length. */
function lowerCase(letters: string): string {
  return letters.toLowerCase();
}
