// Makes text that came from a user or a remote host safe to print or to send back in an error.

import { isQuorateError } from "../errors.ts";

const MAX_TEXT_LENGTH = 2000;
const MAX_TOTAL_LENGTH = 20_000;
const MAX_ITEMS = 100;
const MAX_DEPTH = 8;
const controls = /[\p{Cc}\u2028\u2029]/gu;
const shortEscapes: Readonly<Record<string, string>> = { "\n": "\\n", "\t": "\\t" };

/**
 * Escapes every character that could start a new line or control a terminal. The escapes are valid
 * JSON, so a line of JSON still parses to the same value.
 */
export function escapeLine(text: string): string {
  return text.replaceAll(
    controls,
    (control) =>
      shortEscapes[control] ?? `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * Cuts the middle out of a long text. The end is kept because a message often explains the problem
 * after quoting the input.
 */
export function shortenText(text: string): string {
  if (text.length <= MAX_TEXT_LENGTH) return text;
  // Leave room for the notice, so that shortening the result again doesn't change it.
  const [start, end] = [text.slice(0, 1500), text.slice(-400)];
  const omitted = text.length - start.length - end.length;
  return `${start}… (${omitted} characters omitted) …${end}`.toWellFormed();
}

/** Shortens and escapes a text, so that it can be printed as part of a single line. */
export function oneLine(text: string): string {
  return escapeLine(shortenText(text));
}

/** Copies an object, shortening the long strings, arrays and objects inside it. */
export function shortenFields(fields: object): Record<string, unknown> {
  const budget = { remaining: MAX_TOTAL_LENGTH };
  const short = (text: string): string => {
    budget.remaining -= Math.min(text.length, MAX_TEXT_LENGTH);
    return shortenText(text);
  };
  const firstItems = <Item>(items: readonly Item[]): Item[] => {
    budget.remaining -= Math.min(items.length, MAX_ITEMS);
    return items.slice(0, MAX_ITEMS);
  };
  const copyFields = (object: object, depth: number): Record<string, unknown> => {
    const entries = firstItems(Object.entries(object));
    return Object.fromEntries(
      entries.map(([name, value]) => [short(name), copy(value, depth + 1)]),
    );
  };
  const copy = (value: unknown, depth: number): unknown => {
    // Top-level fields are always kept, because callers look for names such as `reason`.
    if (depth > MAX_DEPTH || (depth > 1 && budget.remaining < 0)) return "…";
    if (typeof value === "string") return short(value);
    if (Array.isArray(value)) return firstItems(value).map((item) => copy(item, depth + 1));
    return isRecord(value) ? copyFields(value, depth) : value;
  };
  return copyFields(fields, 0);
}

/**
 * Returns an error's details for use in a response. The details of a rejection or of an
 * application's own error are data that callers rely on, so they're never shortened.
 */
export function shortDetailsOf(error: {
  readonly code: string;
  readonly details: Readonly<Record<string, unknown>>;
}): Readonly<Record<string, unknown>> {
  const { details } = error;
  return isQuorateError(error) && !("rejection" in details) ? shortenFields(details) : details;
}

function isRecord(value: unknown): value is object {
  const isObject = Object.prototype.toString.call(value) === "[object Object]";
  return isObject && !("toJSON" in Object(value));
}
