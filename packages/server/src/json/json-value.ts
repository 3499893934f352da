// Converts state data to JSON, and detects JSON values that can't be stored in the state.

import { setProperty } from "@quorate/state/internal";

/** Any value that can be represented in JSON. */
export type JsonValue =
  null | boolean | number | string | readonly JsonValue[] | { readonly [key: string]: JsonValue };

/** The maximum nesting depth of arrays and objects in a value. */
export const maxNesting = 100;

/**
 * Converts plain data to a JSON value. Bigints become decimal strings, byte arrays become base64,
 * and `NaN` and `Infinity` become null. Undefined is returned unchanged.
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
      if (data instanceof Uint8Array) return data.toBase64();
      if (Array.isArray(data)) return data.map((element) => plainJson(element) ?? null);
      return plainMembers(data);
    default:
      return undefined;
  }
}

function plainMembers(object: object): JsonValue {
  const members: Record<string, JsonValue> = {};
  for (const [name, value] of Object.entries(object)) {
    const json = plainJson(value);
    if (json !== undefined) setProperty(members, name, json);
  }
  return members;
}

/**
 * Returns the reason a value can't be stored, or undefined if it can. JSON allows numbers that
 * overflow, such as `1e999`, and strings that aren't valid Unicode, such as `"\ud800"`.
 */
export function whyUnstorable(value: JsonValue): string | undefined {
  if (typeof value === "number" && !Number.isFinite(value)) {
    return "a number is too large for a double-precision float";
  }
  if (typeof value === "string" && !value.isWellFormed()) {
    return "a string contains an unpaired surrogate";
  }
  if (typeof value !== "object" || value === null) return undefined;
  // Each object entry is a `[name, value]` array, so the recursion checks property names too.
  for (const part of Array.isArray(value) ? value : Object.entries(value)) {
    const reason = whyUnstorable(part);
    if (reason !== undefined) return reason;
  }
  return undefined;
}

/**
 * Returns true if a JSON document nests arrays and objects more than `levels` deep. This scans the
 * text instead of parsing it, because deeply nested JSON takes many times longer to parse than flat
 * JSON of the same size.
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

/** Returns the position of the next unescaped quote after `start`. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); end !== -1; end = text.indexOf('"', end + 1)) {
    let backslashes = 0;
    while (text[end - 1 - backslashes] === "\\") backslashes += 1;
    if (backslashes % 2 === 0) return end;
  }
  return text.length;
}
