// Formats a value as a short, human-readable string. Unlike JSON, the output distinguishes byte
// arrays and bigints from strings, and its length is bounded no matter how large the value is.

import type { Data } from "./plain-data.ts";

/**
 * The maximum preview length in UTF-16 code units, not counting the ellipsis added on truncation.
 */
const MAX_LENGTH = 2000;

/** Returns a string such as `{ "id": 7n, "hash": <0a ff> }`, ending in `…` if it was truncated. */
export function previewOf(value: Data): string {
  let preview = "";
  for (const piece of piecesOf(value)) {
    preview += piece;
    if (preview.length > MAX_LENGTH) {
      // Truncating can split a surrogate pair, and a string with a lone surrogate can't be sent to
      // a client.
      return `${preview.slice(0, MAX_LENGTH).toWellFormed()}…`;
    }
  }
  return preview;
}

/**
 * Generates the preview lazily, so that no time is spent on the part of the value that gets
 * truncated.
 */
function* piecesOf(value: Data | undefined): Generator<string> {
  if (typeof value === "string") yield quote(value);
  else if (typeof value === "bigint") yield `${value}n`;
  else if (typeof value !== "object" || value === null) yield String(value);
  else if (value instanceof Uint8Array) yield `<${hexOf(value)}>`;
  else if (Array.isArray(value)) yield* elementsOf(value);
  else yield* fieldsOf(Object.entries(value));
}

function* elementsOf(elements: readonly Data[]): Generator<string> {
  yield "[";
  for (const [position, element] of elements.entries()) {
    if (position > 0) yield ", ";
    yield* piecesOf(element);
  }
  yield "]";
}

function* fieldsOf(fields: readonly [string, Data | undefined][]): Generator<string> {
  yield "{";
  for (const [position, [name, field]] of fields.entries()) {
    yield `${position > 0 ? "," : ""} ${quote(name)}: `;
    yield* piecesOf(field);
  }
  yield fields.length > 0 ? " }" : "}";
}

function quote(text: string): string {
  return JSON.stringify(text.slice(0, MAX_LENGTH));
}

function hexOf(bytes: Uint8Array): string {
  const shown = bytes.subarray(0, MAX_LENGTH / 2);
  return Array.from(shown, (byte) => byte.toString(16).padStart(2, "0")).join(" ");
}
