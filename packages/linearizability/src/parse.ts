// Parses a history file in Jepsen's JSON format, stopping at the first error.

import { checkArgument, isObject } from "./arguments.ts";
import { type HistoryEvent, HistoryError, type HistoryKey } from "./history.ts";
import { isList, type Json } from "./json.ts";
import type { Model } from "./model.ts";
import { Pairing } from "./pairing.ts";

/** Describes how values are encoded in a history file. */
export type ParseOptions = {
  /**
   * Set this if every value is a `[key, value]` pair, which is how Jepsen's `independent` module
   * records operations on multiple keys. Defaults to false.
   */
  readonly independent?: boolean;
};

type Fields = Readonly<Record<string, Json | undefined>>;
type Complain = (name: string, rule: string) => never;

const eventTypes = ["invoke", "ok", "fail", "info"] as const;
/**
 * Jepsen records injected faults under this process name. Those events aren't operations on the
 * object, so we skip them.
 */
const nemesis = "nemesis";

/**
 * Parses a history from either JSON Lines or a single JSON array of events. Blank lines, unknown
 * fields and Jepsen's nemesis events are skipped. If you pass a model, function names and values
 * are validated against it.
 *
 * Throws a `HistoryError` with the reason and line number if the history is invalid. If the input
 * is an array, `line` is the event's position in the array.
 */
export function parseHistory(
  text: string,
  model: Pick<Model<never>, "problemWithCall" | "problemWithResult"> = {},
  options: ParseOptions = {},
): readonly HistoryEvent[] {
  if (typeof text !== "string") {
    throw new HistoryError(1, `the history must be a string, but got ${typeof text}`);
  }
  checkArgument(isObject(model) && isObject(options), "`model` and `options` must be objects");
  const { independent = false } = options;
  const pairing = new Pairing(model);
  const events: HistoryEvent[] = [];
  for (const [parsed, line] of readValues(text.replace(/^\uFEFF/, ""))) {
    if (!isObject(parsed) || Array.isArray(parsed)) {
      throw new HistoryError(line, "not a JSON object; each line must contain one event object");
    }
    const fields = parsed as Fields;
    if (fields["process"] === nemesis) continue;
    const event = readEvent(fields, line, independent);
    pairing.add(event, line);
    events.push(event);
  }
  return events;
}

/**
 * Yields each JSON value in the file along with its line number, or its position if the file is an
 * array.
 */
function* readValues(text: string): Iterable<readonly [unknown, number]> {
  if (text.trimStart().startsWith("[")) {
    // The cast is safe because valid JSON that starts with `[` is always an array.
    const list = parseJson(text, 1) as readonly unknown[];
    for (const [index, each] of list.entries()) yield [each, index + 1];
  } else {
    for (const [index, line] of text.split("\n").entries()) {
      if (line.trim() !== "") yield [parseJson(line, index + 1), index + 1];
    }
  }
}

function readEvent(fields: Fields, line: number, independent: boolean): HistoryEvent {
  const complain: Complain = (name, rule) => {
    const found = name in fields ? `is ${JSON.stringify(fields[name])}` : "is missing";
    throw new HistoryError(line, `"${name}" ${found}: ${rule}`);
  };
  const { process, f, time } = fields;
  const type = eventTypes.find((known) => known === fields["type"]);
  if (typeof process !== "number" || !Number.isSafeInteger(process) || process < 0) {
    return complain("process", `expected a non-negative integer or "${nemesis}"`);
  }
  if (type === undefined) return complain("type", `expected one of ${eventTypes.join(", ")}`);
  if (typeof f !== "string" || f === "") return complain("f", "expected a function name");
  if (time !== undefined && time !== null && typeof time !== "number") {
    return complain("time", "expected a number of nanoseconds");
  }
  const { key, value } = independent ? splitValue(fields, complain) : fields;
  const keyField = independent ? "value" : "key";
  if (!isKey(key)) {
    return complain(
      keyField,
      "the key must be a string, an integer, or null if there is only one object",
    );
  }
  return {
    process,
    type,
    f,
    ...(key === undefined || key === null ? {} : { key }),
    ...(value === undefined ? {} : { value }),
    ...(typeof time === "number" ? { time } : {}),
  };
}

/**
 * Splits a `[key, value]` pair. A completion can leave out the pair, because the key is known from
 * the invocation.
 */
function splitValue({ type, value: pair }: Fields, complain: Complain): Fields {
  if (isList(pair) && pair.length === 2) return { key: pair[0], value: pair[1] };
  if (type === "invoke" || (type === "ok" && pair !== undefined)) {
    return complain("value", "expected a [key, value] pair");
  }
  return {};
}

function isKey(key: Json | undefined): key is HistoryKey | null | undefined {
  return key === undefined || key === null || typeof key === "string" || Number.isSafeInteger(key);
}

function parseJson(text: string, line: number): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new HistoryError(
      line,
      `invalid JSON: ${error instanceof Error ? error.message : String(error)}`,
    );
  }
}
