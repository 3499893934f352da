// The log as text. The service and a node without the option `logger` print the same lines.

import type { Logger } from "@quorate/contracts";
import { toDo } from "../loop/events.ts";

export type LogLine = {
  /** In the form of ISO 8601. */
  readonly time: string;
  readonly level: keyof Logger;
  /** Absent until a node without a name has loaded its store. */
  readonly node?: string | undefined;
  readonly text: string;
  readonly hint?: string | undefined;
  readonly repeats?: number | undefined;
  readonly stack?: string | undefined;
};

const ANSI_COLOURS = { debug: 90, info: 32, warn: 33, error: 31 };

/** Returns one line without its line break. Only a stack adds lines, and those are indented. */
export function formatLogLine(line: LogLine, usesColor = false): string {
  const { time, level, node = "-", text, hint, repeats, stack } = line;
  const label = level.toUpperCase().padEnd(5);
  const shownLabel = usesColor ? `\u001b[${ANSI_COLOURS[level]}m${label}\u001b[39m` : label;
  const fact = repeats === undefined ? text : `${text} (and ${repeats} like it)`;
  const message = hint === undefined ? fact : `${fact.replace(/\.$/, "")}. ${toDo(hint)}`;
  const parts = [message, ...(stack?.split("\n") ?? [])];
  // Remote hosts choose some of this text. It must not forge a line or control the terminal.
  const printable = parts.map((part) => part.replaceAll(/\p{Cc}+/gu, " "));
  return `${time} ${shownLabel} ${node}  ${printable.join("\n  ")}`;
}

/** Returns the default of the option `logger`, which prints warnings and errors. */
export function consoleLogger(origin: () => Pick<LogLine, "time" | "node">): Logger {
  const printAt = (level: "warn" | "error") => (fields: object, text: string) => {
    const line = formatLogLine({ ...fields, ...origin(), level, text });
    if ("err" in fields) console[level]("%s:", line, fields.err);
    else console[level](line);
  };
  return { debug() {}, info() {}, warn: printAt("warn"), error: printAt("error") };
}
