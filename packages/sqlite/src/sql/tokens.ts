// Splits SQL into tokens, so that a word in a string or a comment is not taken for a keyword.

/** A comment, a string, a quoted name, a parameter, a word, or any other visible character. */
const TOKEN =
  /--[^\n]*|\/\*[^]*?(?:\*\/|$)|'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|\?\d+|[:@]?[\w$\u0080-\uffff]+|\S/g;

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
