// Formats log lines as text. The counter service and nodes without a `logger` option both use this,
// so their output looks the same.

import type { Logger } from "@quorate/contracts";
import { asSentence, describeThrown, oneLine, withHint } from "@quorate/contracts/internal";

export type LogLine = {
  /** An ISO 8601 timestamp. */
  readonly time: string;
  readonly level: keyof Logger;
  /** The node's name. An unnamed node leaves this out until it has loaded its ID from storage. */
  readonly node?: string | undefined;
  readonly text: string;
  readonly hint?: string | undefined;
  readonly repeats?: number | undefined;
  readonly stack?: string | undefined;
};

const ANSI_COLOURS = { debug: 90, info: 32, warn: 33, error: 31 };

/**
 * Formats a log entry as a single line with no trailing newline. If there's a stack trace, it
 * follows on indented lines.
 */
export function formatLogLine(line: LogLine, usesColor = false): string {
  const { time, level, node = "-", text, hint, repeats, stack } = line;
  const label = level.toUpperCase().padEnd(5);
  const shownLabel = usesColor ? `\u001b[${ANSI_COLOURS[level]}m${label}\u001b[39m` : label;
  const fact = repeats === undefined ? text : `${text} (${repeats} similar suppressed)`;
  const message = hint === undefined ? fact : asSentence(withHint(fact, hint));
  // Some of this text comes from clients and remote hosts, which could otherwise forge log lines or
  // send escape sequences to the terminal.
  const lines = [message, ...(stack?.split("\n") ?? [])].map(oneLine);
  return `${time} ${shownLabel} ${oneLine(node)}  ${lines.join("\n  ")}`;
}

/** Returns the default logger, which prints warnings and errors to the console. */
export function consoleLogger(origin: () => Pick<LogLine, "time" | "node">): Logger {
  const printAt = (level: "warn" | "error") => (fields: object, text: string) => {
    const trace = "err" in fields ? { stack: describeThrown(fields.err) } : {};
    console[level](formatLogLine({ ...fields, ...trace, ...origin(), level, text }));
  };
  return { debug() {}, info() {}, warn: printAt("warn"), error: printAt("error") };
}
