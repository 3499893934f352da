// Where a text stops being JSON. JavaScript's own messages name the place only sometimes, and their wording changes
// between versions. Only called for texts that JSON.parse has refused.

const numberOrWord = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y;
const stringPart = /[^"\\\p{Cc}]+|[\u007f-\u009f]+|\\["\\/bfnrt]|\\u[0-9a-fA-F]{4}/uy;
const space = /[ \t\n\r]+/y;

/** The position (in UTF-16 code units, from 0) of the first character that cannot belong to a JSON text. */
export function jsonErrorPosition(text: string): number {
  let position = 0;
  // Each of these functions advances over what it names, and returns false if that is not there.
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

  // The closing bracket of every open array and object. Not recursive: nesting may be deep.
  const open: string[] = [];
  for (;;) {
    if (open.at(-1) === "}" && !memberName()) return position;
    const closing = (mark("[") && "]") || (mark("{") && "}");
    if (closing === false && !scalar()) return position;
    if (closing !== false && !mark(closing)) open.push(closing);
    else {
      // After a complete value: close what ends here; then a comma and the next value, or nothing.
      while (mark(open.at(-1))) open.pop();
      if (open.length === 0 || !mark(",")) return position;
    }
  }
}
