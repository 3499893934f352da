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
    const isComment = token.startsWith("--") || token.startsWith("/*");
    if (!isComment) yield { text: token.replaceAll(/[A-Z]+/g, lowerCase), index };
  }
}

/** Only pass ASCII letters, because lowercasing other characters can change a token's length. */
function lowerCase(letters: string): string {
  return letters.toLowerCase();
}
