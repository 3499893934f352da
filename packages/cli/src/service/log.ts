// The log of a node: one line for each event, as JSON for programs or as text for people.

import type { RecordedEvent } from "@quorate/node";
import { type DestinationStream, type Logger, pino } from "pino";
import type { Config } from "../config/types.ts";

type Line = Readonly<Record<"level" | "time" | "cluster" | "msg", string>> & {
  /** Absent until a node with a random id has loaded its store. */
  readonly node?: string;
  readonly text?: string;
  readonly hint?: string;
  readonly repeats?: number;
  readonly stack?: string;
};

/** ANSI colours. */
const colours: Readonly<Record<string, number>> = { debug: 90, info: 32, warn: 33, error: 31 };

/** Returns a logger that writes JSON lines. Without `id`, each line gets the result of `randomId`. */
export function createLogger(
  { cluster, id, log }: Pick<Config, "cluster" | "id" | "log">,
  destination: DestinationStream,
  randomId: () => string | undefined = () => undefined,
): Logger {
  const formatters = { level: (level: string) => ({ level }) };
  return pino(
    {
      base: { cluster, node: id },
      ...(id === undefined && { mixin: () => ({ node: randomId() }) }),
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters,
      level: log.level,
    },
    destination,
  );
}

/** Writes one line for the event: its type is the message, its sentence and facts are the fields. */
export function logEvent(logger: Logger, event: RecordedEvent): void {
  const { type, level, sequence: _sequence, timeMs: _timeMs, ...facts } = event;
  logger[level](facts, type);
}

/** Converts a JSON line of the logger to one line of text: local time, level, node, and the sentence or the fields. */
export function prettyLine(json: string, usesColor: boolean): string {
  const {
    level,
    time,
    cluster: _cluster,
    node = "-",
    msg,
    text,
    ...facts
  } = JSON.parse(json) as Line; // the logger wrote it
  const { hint, repeats, stack } = facts;
  const fields = Object.entries<unknown>(
    text === undefined ? facts : { repeats, hint, stack },
  ).flatMap(([name, value]) =>
    value === undefined
      ? []
      : `${name}=${typeof value === "string" && /^\S+$/.test(value) ? value : JSON.stringify(value)}`,
  );
  // Remote hosts choose some of this text. It must not start a line or control the terminal.
  const message = [text ?? msg, ...fields].join(" ").replaceAll(/\p{Cc}+/gu, " ");
  const label = level.toUpperCase().padEnd(5);
  const clock = new Date(time).toTimeString().slice(0, 8) + time.slice(19, 23);
  return `${clock} ${usesColor ? `\u001b[${colours[level]}m${label}\u001b[39m` : label} ${node}  ${message}\n`;
}
