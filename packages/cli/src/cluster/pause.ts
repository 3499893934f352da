// The pause between two requests. Unlike `node:timers/promises`, it follows fake timers.

export function pause(durationMs: number): Promise<void> {
  return new Promise((resolve) => void setTimeout(resolve, durationMs));
}
