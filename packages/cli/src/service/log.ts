// The log of a node: one line for each event, as JSON for programs or as text for people.

import type { RecordedEvent } from "@quorate/raft";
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

/** The ANSI colour of each level. */
const colours: Readonly<Record<string, number>> = { debug: 90, info: 32, warn: 33, error: 31 };

/**
 * Returns a logger that writes JSON lines. If the configuration has no `id`, each line gets the
 * current result of `displayName`.
 */
export function createLogger(
  { cluster, id, log }: Pick<Config, "cluster" | "id" | "log">,
  destination: DestinationStream,
  displayName: () => string | undefined = () => undefined,
): Logger {
  const formatters = { level: (level: string) => ({ level }) };
  return pino(
    {
      base: { cluster, node: id },
      ...(id === undefined && { mixin: () => ({ node: displayName() }) }),
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters,
      level: log.level,
    },
    destination,
  );
}

/** Logs an event. Its type becomes the message, and its sentence and facts become fields. */
export function logEvent(logger: Logger, event: RecordedEvent): void {
  const { type, level, sequence: _sequence, timeMs: _timeMs, ...details } = event;
  logger[level](details, type);
}

/** Converts a JSON line of the logger to text: local time, level, node, and sentence or fields. */
export function prettyLine(json: string, usesColor: boolean): string {
  // `createLogger` has written this line.
  const line = JSON.parse(json) as Line;
  const { level, time, cluster: _cluster, node = "-", msg, text, ...details } = line;
  const { hint, repeats, stack } = details;
  // A sentence contains the other facts already.
  const shown = text === undefined ? details : { repeats, hint, stack };
  const fields = Object.entries<unknown>(shown)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${fieldText(value)}`);
  // Remote hosts choose some of this text. It must not start a line or control the terminal.
  const message = [text ?? msg, ...fields].join(" ").replaceAll(/\p{Cc}+/gu, " ");
  const label = level.toUpperCase().padEnd(5);
  const shownLabel = usesColor ? `\u001b[${colours[level]}m${label}\u001b[39m` : label;
  const localTime = new Date(time).toTimeString().slice(0, 8) + time.slice(19, 23);
  return `${localTime} ${shownLabel} ${node}  ${message}\n`;
}

function fieldText(value: unknown): string {
  const isOneWord = typeof value === "string" && /^\S+$/.test(value);
  return isOneWord ? value : JSON.stringify(value);
}
