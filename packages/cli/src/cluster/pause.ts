// Sleeps between requests. This uses the global `setTimeout` rather than `node:timers/promises` so
// that it works with fake timers.

export function pause(durationMs: number): Promise<void> {
  return new Promise((resolve) => void setTimeout(resolve, durationMs));
}
