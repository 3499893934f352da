// Finds the position of the mistake in a string that `JSON.parse` has rejected. JavaScript's own
// messages have the position only sometimes, and their wording changes between versions.

const numberOrWord = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;
const stringPart = /[^"\\\p{Cc}]+|[\u007f-\u009f]+|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4}/uy;
const space = /[ \t\n\r]+/y;

/** Returns the position of the first character that cannot be JSON, in UTF-16 code units from 0. */
export function jsonErrorPosition(text: string): number {
  let position = 0;
  // Each of these functions consumes one part of the grammar, or returns false if it is not there.
  const match = (pattern: RegExp): boolean => {
    pattern.lastIndex = position;
    if (!pattern.test(text)) return false;
    position = pattern.lastIndex;
    return true;
  };
  const mark = (character: string | undefined): boolean => {
    match(space);
    if (character === undefined || text[position] !== character) return false;
    position += 1;
    return true;
  };
  const restOfString = (): boolean => {
    while (match(stringPart));
    return match(/"/y);
  };
  const memberName = (): boolean => mark('"') && restOfString() && mark(":");
  const scalar = (): boolean => (mark('"') ? restOfString() : match(numberOrWord));
  /** Returns the matching closing bracket instead of a boolean. */
  const openingBracket = (): string | undefined => {
    if (mark("[")) return "]";
    return mark("{") ? "}" : undefined;
  };

  // The closing brackets of the open arrays and objects. Recursion could overflow the stack.
  const open: string[] = [];
  for (;;) {
    if (open.at(-1) === "}" && !memberName()) return position;
    const closing = openingBracket();
    if (closing === undefined && !scalar()) return position;
    if (closing !== undefined && !mark(closing)) {
      open.push(closing);
      continue;
    }
    // A value is complete. Closing brackets may follow, and then a comma must.
    while (mark(open.at(-1))) open.pop();
    if (open.length === 0 || !mark(",")) return position;
  }
}
