// Implements the service's `logger` option, which produces either JSON or human-readable text.

import type { Logger as NodeLogger } from "@quorate/contracts";
import { describeThrown, escapeLine, shortenFields } from "@quorate/contracts/internal";
import { formatLogLine, type LogLine } from "@quorate/raft/internal";
import { type DestinationStream, type Logger, pino } from "pino";
import type { Config } from "../config/types.ts";

type Line = Omit<LogLine, "text"> & {
  readonly cluster: string;
  readonly msg: string;
  readonly text?: string;
  readonly err?: unknown;
};

/**
 * Returns a logger that writes JSON lines. If the configuration doesn't set an `id`, each line
 * identifies the node by the current value of `displayName`.
 */
export function createLogger(
  { cluster, id, log }: Pick<Config, "cluster" | "id" | "log">,
  destination: DestinationStream,
  displayName: () => string | undefined = () => undefined,
): Logger {
  const formatters = { level: (level: string) => ({ level }), log: shortenLogFields };
  return pino(
    {
      base: { cluster, node: id },
      ...(id === undefined && { mixin: () => ({ node: displayName() }) }),
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters,
      serializers: { err: serializeThrown },
      // JSON allows some control characters that terminals and log viewers act on.
      hooks: { streamWrite: (line) => `${escapeLine(line.trimEnd())}\n` },
      level: log.level,
    },
    destination,
  );
}

/**
 * Adapts a pino logger to the node's `logger` option. The event type is logged as `msg`, and the
 * human-readable message as `text`.
 */
export function nodeLoggerOf(logger: Logger): NodeLogger {
  type Fields = { readonly event?: string; readonly node?: string };
  const at = (level: keyof NodeLogger) => (fields: Fields, text: string) => {
    const { event = "failure", node: _node, ...details } = fields;
    logger[level]({ ...details, text }, event);
  };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

/**
 * Converts a JSON log line to human-readable text. If the line doesn't have a `text` message, its
 * fields are printed instead.
 */
export function prettyLine(json: string, usesColor: boolean): string {
  // The cast is safe because the line came from `createLogger`.
  const line = JSON.parse(json) as Line;
  const { level, time, cluster: _cluster, node, msg, hint, repeats, err, ...details } = line;
  const fields = Object.entries(details).map(([name, value]) => `${name}=${fieldText(value)}`);
  const text = line.text ?? [msg, ...fields].join(" ");
  const stack = line.stack ?? traceOf(err);
  return `${formatLogLine({ time, level, node, text, hint, repeats, stack }, usesColor)}\n`;
}

/** Leaves stack traces alone, because their messages have already been shortened. */
function shortenLogFields(all: Record<string, unknown>): Record<string, unknown> {
  const { err, stack, ...fields } = all;
  return { ...shortenFields(fields), stack, err };
}

/** Gives an error a `stack` that also describes its properties and causes. */
function serializeThrown(err: unknown): unknown {
  if (!(err instanceof Error)) return shortenFields({ err })["err"];
  return { ...shortenFields(pino.stdSerializers.err(err)), stack: describeThrown(err) };
}

function traceOf(err: unknown): string | undefined {
  if (err === undefined || err === null) return undefined;
  const { stack }: { stack?: unknown } = Object(err);
  return typeof stack === "string" ? stack : describeThrown(err);
}

function fieldText(value: unknown): string {
  const isOneWord = typeof value === "string" && /^\S+$/.test(value);
  return isOneWord ? value : JSON.stringify(value);
}
