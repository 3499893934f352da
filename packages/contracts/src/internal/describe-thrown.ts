// Formats a thrown value for a log or a terminal. `console.error` prints an error's message as it
// is, so a message that quotes a client's input could forge log lines or send escape codes.

import { oneLine } from "./user-text.ts";

/** Limits how many causes and aggregated errors are printed, which also ends any cycle. */
const MAX_ERRORS = 10;
const MAX_PROPERTIES = 20;
const MAX_FRAMES = 50;
/** Matches a stack frame in V8's format, or in the one that Firefox and Safari use. */
const framePattern = /^ +at |^[^\s@]*@\S+:\d+$/;
const printedSeparately: ReadonlySet<string> = new Set(["name", "message", "stack"]);
/** The properties in which `Error`, `AggregateError` and `SuppressedError` keep other errors. */
const nestingProperties = ["cause", "errors", "error", "suppressed"];

/**
 * Describes any thrown value, including an error's stack trace, properties and causes. Every line
 * after the first is indented. Never throws.
 */
export function describeThrown(thrown: unknown): string {
  return linesOf(thrown, { remaining: MAX_ERRORS }).join("\n");
}

/** Returns an error's stack trace, with its message shortened and kept to the first line. */
export function stackOf(error: Error): string {
  // Despite their types, these properties can be set to anything.
  const [name = "", message = ""] = [error.name, error.message].map(String);
  const heading = message === "" ? name : `${name}: ${message}`;
  // Skip the name and message, because they could contain lines that look like frames.
  const stack = String(error.stack);
  const trace = stack.slice(stack.startsWith(name) ? name.length : 0).replace(message, "");
  const frames = trace.split("\n").filter((line) => framePattern.test(line));
  const indented = frames.slice(0, MAX_FRAMES).map((frame) => `    ${frame.trimStart()}`);
  return [heading, ...indented].map(oneLine).join("\n");
}

function linesOf(thrown: unknown, budget: { remaining: number }): string[] {
  budget.remaining -= 1;
  try {
    if (!isError(thrown)) return [oneLine(valueText(thrown))];
    const lines = stackOf(thrown).split("\n");
    const names = new Set([...Object.keys(thrown).slice(0, MAX_PROPERTIES), ...nestingProperties]);
    for (const name of names) {
      const value: unknown = Reflect.get(thrown, name);
      if (value === undefined || printedSeparately.has(name)) continue;
      const items = Array.isArray(value) && value.some(isError) ? value : [value];
      for (const item of items.slice(0, MAX_ERRORS)) {
        const isSkipped = isError(item) && budget.remaining <= 0;
        const [first, ...rest] = isSkipped ? ["…"] : propertyLines(item, budget);
        lines.push(`  ${oneLine(name)}: ${first}`, ...rest.map((line) => `  ${line}`));
      }
    }
    return lines;
  } catch {
    // A getter or a proxy threw.
    return ["(a value that can't be printed)"];
  }
}

function propertyLines(value: unknown, budget: { remaining: number }): string[] {
  return isError(value) ? linesOf(value, budget) : [oneLine(valueText(value))];
}

/**
 * Also recognizes errors from another realm, which would fail an `instanceof` check. Some browsers
 * don't have `Error.isError`.
 */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === "[object Error]";
}

function valueText(value: unknown): string {
  const isJson = typeof value === "object" || typeof value === "string";
  try {
    return (isJson ? JSON.stringify(value, jsonValueOf) : undefined) ?? String(value);
  } catch {
    // The value contains a cycle.
    return Object.prototype.toString.call(value);
  }
}

function jsonValueOf(_name: string, value: unknown): unknown {
  if (ArrayBuffer.isView(value)) return `(${value.byteLength} bytes)`;
  if (value instanceof Map || value instanceof Set) return [...value];
  return typeof value === "bigint" || isError(value) ? String(value) : value;
}
