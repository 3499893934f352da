// The text of a statement for logs and spans. Literals and comments may contain private data, so
// they are left out.

const MAX_LENGTH = 1000;

/** The cut may fall inside a string or a comment, so their ends are optional. */
const TOKEN = new RegExp(
  [
    /((?:\s|--[^\n]*|\/\*[^]*?(?:\*\/|$))+)/, // blanks
    /(x?(?:'[^']*'?)+|\.?\d[\w.]*|(?:true|false)\b)/, // a literal
    /"[^"]*"?|`[^`]*`?|\[[^\]]*\]?|[\w$?\u0080-\uffff]+/, // a name or a parameter
  ]
    .map(({ source }) => source)
    .join("|"),
  "gi",
);

/** Returns the start of a statement in one line, with `?` for each literal. */
export function withoutValues(sql: string): string {
  const start = sql.slice(0, MAX_LENGTH).replace(TOKEN, replacementOf).trim();
  return sql.length > MAX_LENGTH ? `${start}…` : start;
}

function replacementOf(token: string, blanks?: string, literal?: string): string {
  if (blanks !== undefined) return " ";
  return literal === undefined ? token : "?";
}
