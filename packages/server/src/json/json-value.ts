// Converts the data of a state to JSON, and finds JSON values that the state cannot store.

/** Any value that JSON can express. */
export type JsonValue =
  | null
  | boolean
  | number
  | string
  | readonly JsonValue[]
  | { readonly [key: string]: JsonValue };

/** Levels of arrays and objects that a value may have. */
export const maxNesting = 100;

/**
 * Converts plain data to JSON. Bigints become decimal strings, bytes become base64, and `NaN` and
 * `Infinity` become null. Undefined stays undefined.
 */
export function plainJson(data: unknown): JsonValue | undefined {
  switch (typeof data) {
    case "string":
    case "boolean":
      return data;
    case "number":
      return Number.isFinite(data) ? data : null;
    case "bigint":
      return String(data);
    case "object":
      if (data === null) return null;
      if (data instanceof Uint8Array) return Buffer.from(data).toString("base64");
      if (Array.isArray(data)) return data.map((element) => plainJson(element) ?? null);
      return Object.fromEntries(Object.entries(data).flatMap(plainMember));
    default:
      return undefined;
  }
}

function plainMember([name, value]: [string, unknown]): [string, JsonValue][] {
  const json = plainJson(value);
  return json === undefined ? [] : [[name, json]];
}

/**
 * Returns why a value cannot be stored: a number is too large, such as `1e999`, or a string is not
 * Unicode, such as `"\ud800"`.
 */
export function whyUnstorable(value: JsonValue): string | undefined {
  if (typeof value === "number" && !Number.isFinite(value)) {
    return "a number is too large for a double-precision value";
  }
  if (typeof value === "string" && !value.isWellFormed()) return "a text has half a surrogate pair";
  if (typeof value !== "object" || value === null) return undefined;
  // An entry is an array of name and value, so names are checked too.
  for (const part of Array.isArray(value) ? value : Object.entries(value)) {
    const reason = whyUnstorable(part);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/**
 * Returns true if JSON has more than `levels` levels of arrays and objects. It scans the string,
 * because parsing deep JSON takes many times longer than parsing flat JSON of the same size.
 */
export function isDeeperThan(levels: number, text: string): boolean {
  if (text.length <= levels) return false;
  let level = 0;
  for (let i = 0; i < text.length && level <= levels; i += 1) {
    const character = text[i];
    if (character === '"') i = endOfString(text, i);
    else if (character === "[" || character === "{") level += 1;
    else if (character === "]" || character === "}") level -= 1;
  }
  return level > levels;
}

/** Returns the position of the next quote that is not escaped. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end !== -1; end = text.indexOf('"', end + 1)) {
    let backslashes = 0;
    while (text[end - 1 - backslashes] === "\\") backslashes += 1;
    if (backslashes % 2 === 0) return end;
  }
  return text.length;
}
