// Formats a value as a short, human-readable string. Unlike JSON, the output distinguishes byte
// arrays and bigints from strings, and its length is bounded no matter how large the value is.

import type { Data } from "./plain-data.ts";

/**
 * Returns a string such as `{ "id": 7n, "hash": <0a ff> }`. Anything after `maxLength` UTF-16 code
 * units is replaced with `…`.
 */
export function previewOf(value: Data, maxLength: number): string {
  let preview = "";
  for (const piece of piecesOf(value, maxLength)) {
    preview += piece;
    if (preview.length > maxLength) {
      // Truncating can split a surrogate pair, and a string with a lone surrogate can't be sent to
      // a client.
      return `${preview.slice(0, maxLength).toWellFormed()}…`;
    }
  }
  return preview;
}

/**
 * Generates the preview lazily, so that no time is spent on the part of the value that gets
 * truncated.
 */
function* piecesOf(value: Data | undefined, maxLength: number): Generator<string> {
  if (typeof value === "string") yield quote(value, maxLength);
  else if (typeof value === "bigint") yield `${value}n`;
  else if (typeof value !== "object" || value === null) yield String(value);
  else if (value instanceof Uint8Array) yield `<${hexOf(value, maxLength)}>`;
  else if (Array.isArray(value)) yield* elementsOf(value, maxLength);
  else yield* fieldsOf(Object.entries(value), maxLength);
}

function* elementsOf(elements: readonly Data[], maxLength: number): Generator<string> {
  yield "[";
  for (const [position, element] of elements.entries()) {
    if (position > 0) yield ", ";
    yield* piecesOf(element, maxLength);
  }
  yield "]";
}

function* fieldsOf(
  fields: readonly [string, Data | undefined][],
  maxLength: number,
): Generator<string> {
  yield "{";
  for (const [position, [name, field]] of fields.entries()) {
    yield `${position > 0 ? "," : ""} ${quote(name, maxLength)}: `;
    yield* piecesOf(field, maxLength);
  }
  yield fields.length > 0 ? " }" : "}";
}

function quote(text: string, maxLength: number): string {
  return JSON.stringify(text.slice(0, maxLength));
}

function hexOf(bytes: Uint8Array, maxLength: number): string {
  const shown = bytes.subarray(0, maxLength / 2);
  return Array.from(shown, (byte) => byte.toString(16).padStart(2, "0")).join(" ");
}
