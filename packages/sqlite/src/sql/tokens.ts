// A minimal SQL tokenizer, used to avoid mistaking a word in a string or a comment for a keyword.

/**
 * Matches a comment, string, quoted identifier, parameter, word, or any other non-whitespace
 * character.
 */
const TOKEN =
  /--[^\n]*|\/\*[^]*?(?:\*\/|$)|'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|\?\d+|[:@]?[\w$\u0080-\uffff]+|\S/g;

/** Yields each token in lower case, skipping comments. */
export function* tokensOf(sql: string): Generator<{ text: string; index: number }> {
  for (const { 0: token, index } of sql.matchAll(TOKEN)) {
    if (token.startsWith("--") || token.startsWith("/*")) continue;
    // Only lowercase ASCII letters, because other characters could change the token's length.
    yield { text: token.replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase()), index };
  }
}
