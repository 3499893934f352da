// Parses and formats timestamps. Any timestamp we print can be passed back in as an argument.

import { parseTimestamp } from "@quorate/contracts/internal";
import { InvalidArgumentError } from "commander";

export function parseTime(text: string): Date {
  const timeMs = parseTimestamp(text);
  if (timeMs !== undefined) return new Date(timeMs);
  throw new InvalidArgumentError(
    "It must be a valid date and time with a time zone, such as 2027-01-15T09:41Z or " +
      "2027-01-15T10:41:30+01:00.",
  );
}

export function timeText(timeMs: number): string {
  return new Date(timeMs).toISOString();
}

export function pointText({ index, timeMs }: { index: number; timeMs?: number }): string {
  return timeMs === undefined ? `index ${index}` : `index ${index} (${timeText(timeMs)})`;
}
