// Parses and formats timestamps. Any timestamp we print can be passed back in as an argument.

import { InvalidArgumentError } from "commander";

const TIME = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:?\d\d)$/;

/**
 * Parses a timestamp. The time zone is required, because guessing it could put us hours away from
 * the time the user meant.
 */
export function parseTime(text: string): Date {
  const [, day, clock, zone] = TIME.exec(text) ?? [];
  if (day === undefined) {
    throw new InvalidArgumentError(
      "It must be a timestamp with a time zone, such as 2027-01-15T09:41Z or " +
        "2027-01-15T10:41:30+01:00.",
    );
  }
  const time = new Date(`${day}T${clock}${zone}`);
  // JavaScript rolls dates like 30 February over into March, so check that the date round-trips.
  if (Number.isNaN(time.getTime()) || !timeText(Date.parse(day)).startsWith(day)) {
    throw new InvalidArgumentError("That date or time doesn't exist.");
  }
  return time;
}

export function timeText(timeMs: number): string {
  return new Date(timeMs).toISOString();
}

export function pointText({ index, timeMs }: { index: number; timeMs?: number }): string {
  return timeMs === undefined ? `index ${index}` : `index ${index} (${timeText(timeMs)})`;
}
