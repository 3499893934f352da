// Parses history files in the JSON format of Jepsen: one event per line, or an array of events. Stops at the first error.

import { checkArgument, isObject } from "./arguments.ts";
import { type HistoryEvent, HistoryError, type HistoryKey } from "./history.ts";
import { isList, type Json } from "./json.ts";
import type { Model } from "./model.ts";
import { Pairing } from "./pairing.ts";

/** How the values of a file are written. */
export type ParseOptions = {
  /** Whether every value is `[key, value]`, as Jepsen's `independent` writes operations on several keys. Default false. */
  readonly independent?: boolean;
};

type Fields = Readonly<Record<string, Json | undefined>>;
type Complain = (name: string, rule: string) => never;

const eventTypes: readonly string[] = ["invoke", "ok", "fail", "info"];
/** Jepsen records the faults that it injects under this process; they are no operations on the object. */
const nemesis = "nemesis";

/**
 * Reads JSON lines, or one JSON list of events. Empty lines and the events of Jepsen's nemesis are skipped, fields of other
 * names ignored. With a model, functions and values are checked against it too. Throws `HistoryError` with the reason and the
 * line; in a list, with the position of the event.
 */
export function parseHistory(
  text: string,
  model: Pick<Model<never>, "problemWithCall" | "problemWithResult"> = {},
  options: ParseOptions = {},
): readonly HistoryEvent[] {
  if (typeof text !== "string") throw new HistoryError(1, `the history is ${typeof text}, not text`);
  checkArgument(isObject(model) && isObject(options), "model and options must be objects");
  const { independent = false } = options;
  const pairing = new Pairing(model);
  const events: HistoryEvent[] = [];
  for (const { fields, line } of readFields(text.replace(/^\uFEFF/, ""))) {
    if (fields["process"] === nemesis) continue;
    const event = readEvent(fields, line, independent);
    pairing.add(event, line);
    events.push(event);
  }
  return events;
}

function* readFields(text: string): Iterable<{ readonly fields: Fields; readonly line: number }> {
  if (text.trimStart().startsWith("[")) {
    const list = parseJson(text, 1) as readonly unknown[]; // a JSON text that begins like this is a list
    for (const [index, each] of list.entries()) yield { fields: checkObject(each, index + 1), line: index + 1 };
    return;
  }
  let line = 0;
  for (const content of text.split("\n")) {
    line += 1;
    if (content.trim() !== "") yield { fields: checkObject(parseJson(content, line), line), line };
  }
}

function readEvent(fields: Fields, line: number, independent: boolean): HistoryEvent {
  const complain: Complain = (name, rule) => {
    const found = name in fields ? `is ${JSON.stringify(fields[name])}` : "is missing";
    throw new HistoryError(line, `"${name}" ${found}: ${rule}`);
  };
  const { process, type, f, time } = fields;
  if (typeof process !== "number" || !Number.isSafeInteger(process) || process < 0) {
    return complain("process", `write a whole number from 0, or "${nemesis}"`);
  }
  if (typeof type !== "string" || !isEventType(type)) return complain("type", `write one of ${eventTypes.join(", ")}`);
  if (typeof f !== "string" || f === "") return complain("f", "write the function's name");
  if (time !== undefined && time !== null && typeof time !== "number") return complain("time", "write nanoseconds");
  const { key, value } = independent ? splitValue(fields, complain) : fields;
  if (!isKey(key)) {
    return complain(
      independent ? "value" : "key",
      "the key must be a text, a whole number, or null for a single object",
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

/** Takes `[key, value]` apart. Only an `invoke` must have it: a completion is on the key of its invocation. */
function splitValue({ type, value: pair }: Fields, complain: Complain): Fields {
  if (isList(pair) && pair.length === 2) return { key: pair[0], value: pair[1] };
  if (type === "invoke" || (type === "ok" && pair !== undefined)) return complain("value", "write [key, value]");
  return {};
}

function isKey(key: Json | undefined): key is HistoryKey | null | undefined {
  return key === undefined || key === null || typeof key === "string" || Number.isSafeInteger(key);
}

function parseJson(text: string, line: number): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new HistoryError(line, `not JSON: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function checkObject(parsed: unknown, line: number): Fields {
  if (typeof parsed !== "object" || parsed === null || Array.isArray(parsed)) {
    throw new HistoryError(line, "not a JSON object: an event is one object per line");
  }
  // JSON.parse returned an object.
  return parsed as Fields;
}

function isEventType(type: string): type is HistoryEvent["type"] {
  return eventTypes.includes(type);
}
