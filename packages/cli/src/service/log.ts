// The service's value for the option `logger`: JSON for programs, or text for people.

import type { Logger as NodeLogger } from "@quorate/contracts";
import { formatLogLine, type LogLine } from "@quorate/raft/internal";
import { type DestinationStream, type Logger, pino } from "pino";
import type { Config } from "../config/types.ts";

type Line = Omit<LogLine, "text"> & {
  readonly cluster: string;
  readonly msg: string;
  readonly text?: string;
  readonly err?: { readonly stack?: string } | null;
};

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

/** Returns the option `logger`. The type of an event becomes `msg`, and its sentence `text`. */
export function nodeLoggerOf(logger: Logger): NodeLogger {
  type Fields = { readonly event?: string; readonly node?: string };
  const at = (level: keyof NodeLogger) => (fields: Fields, text: string) => {
    const { event = "failure", node: _node, ...details } = fields;
    logger[level]({ ...details, text }, event);
  };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

/** Converts a JSON line of the logger to text. A line without a sentence shows its fields. */
export function prettyLine(json: string, usesColor: boolean): string {
  // `createLogger` has written this line.
  const line = JSON.parse(json) as Line;
  const { level, time, cluster: _cluster, node, msg, hint, repeats, ...details } = line;
  const fields = Object.entries(details).map(([name, value]) => `${name}=${fieldText(value)}`);
  const text = line.text ?? [msg, ...fields].join(" ");
  const stack = line.text === undefined ? undefined : (line.stack ?? line.err?.stack);
  return `${formatLogLine({ time, level, node, text, hint, repeats, stack }, usesColor)}\n`;
}

function fieldText(value: unknown): string {
  const isOneWord = typeof value === "string" && /^\S+$/.test(value);
  return isOneWord ? value : JSON.stringify(value);
}
