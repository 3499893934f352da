// Sanitizes SQL for use in logs and trace spans. Literals and comments are removed because they may
// contain private data.

const MAX_LENGTH = 1000;

/**
 * Closing delimiters are optional, because the SQL may have been truncated in the middle of a
 * string or comment.
 */
const TOKEN = new RegExp(
  [
    /((?:\s|--[^\n]*|\/\*[^]*?(?:\*\/|$))+)/, // whitespace and comments
    /(x?(?:'[^']*'?)+|\.?\d[\w.]*|(?:true|false)\b)/, // literals
    /"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|[\w$?\u0080-\uffff]+/, // identifiers and parameters
  ]
    .map(({ source }) => source)
    .join("|"),
  "gi",
);

/**
 * Returns the statement as a single line, truncated if it's long, with each literal replaced by
 * `?`.
 */
export function withoutValues(sql: string): string {
  const start = sql.slice(0, MAX_LENGTH).replace(TOKEN, replacementOf).trim();
  return sql.length > MAX_LENGTH ? `${start}…` : start;
}

function replacementOf(token: string, blanks?: string, literal?: string): string {
  if (blanks !== undefined) return " ";
  return literal === undefined ? token : "?";
}
