// A minimal SQL tokenizer, used to avoid mistaking a word in a string or a comment for a keyword.

/**
 * Matches a comment, string, quoted identifier, parameter, word, or any other non-whitespace
 * character.
 */
const TOKEN =
  /--[^\n]*|\/\*[^]*?(?:\*\/|$)|'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|\?\d+|[:@]?[\w$\u0080-\uffff]+|\S/g;

/**
 * Yields each token in lower case, skipping comments. Like SQLite, it treats a byte order mark
 * before a token as whitespace, unless `keepsMarks` is set.
 */
export function* tokensOf(
  sql: string,
  { keepsMarks = false }: { readonly keepsMarks?: boolean } = {},
): Generator<{ text: string; index: number }> {
  for (const { 0: match, index: start } of sql.matchAll(TOKEN)) {
    const hasMark = !keepsMarks && match.startsWith("\uFEFF");
    const token = hasMark ? match.replace(/^\uFEFF+/, "") : match;
    const index = start + match.length - token.length;
    if (token === "" || token.startsWith("--") || token.startsWith("/*")) continue;
    yield { text: inLowerCase(token), index };
  }
}

/** Only lowercases ASCII letters, because other characters could change the token's length. */
function inLowerCase(token: string): string {
  if (!/[\u0080-\uffff]/.test(token)) return token.toLowerCase();
  return token.replaceAll(/[A-Z]+/g, (letters) => letters.toLowerCase());
}
