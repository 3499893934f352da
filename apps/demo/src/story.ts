// The events of a running demo, independent of their display.

/** Receives each event as one line. */
export type Story = { tell(line: string): void };

/** Returns a story that writes its lines with the time of day. */
export function timedStory(write: (line: string) => void): Story {
  const timeOfDay = (date: Date): string => date.toTimeString().slice(0, 8) + date.toISOString().slice(19, 23);
  return { tell: (line) => write(`${timeOfDay(new Date())}  ${line}`) };
}
