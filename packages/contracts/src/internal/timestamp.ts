// Parses the timestamps that users write in options and arguments.

const TIMESTAMP = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:?\d\d)$/;

/**
 * Returns milliseconds since the Unix epoch, or undefined unless the text is a date and time that
 * exist. The time zone is required, because a guess could be hours away from what the user meant.
 */
export function parseTimestamp(text: string): number | undefined {
  const [, day, clock, zone] = TIMESTAMP.exec(text) ?? [];
  if (day === undefined) return undefined;
  // `Date.parse` rolls an invalid date such as February 30 over into March, so check the day
  // separately.
  const isInCalendar = new Date(day).getUTCDate() === Number(day.slice(-2));
  const ms = Date.parse(`${day}T${clock}${zone}`);
  return isInCalendar && Number.isFinite(ms) ? ms : undefined;
}
