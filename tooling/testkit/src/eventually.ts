// Waits for a condition, so that tests need no fixed pauses.
import { setTimeout as pause } from "node:timers/promises";
import { vi } from "vitest";

/** It is long, because a busy machine is many times slower. */
const deadlineMs = 60_000;

type Look<Value> = () => Value | Promise<Value>;

/** Tries again until `expectation` does not throw. Rejects with its last error at the deadline. */
export function eventually<Value>(expectation: Look<Value>): Promise<Value>;
/** Resolves with the first result of `look` that is not undefined. Rejects if `look` throws. */
export function eventually<Value>(what: string, look: Look<Value | undefined>): Promise<Value>;
export async function eventually(...args: [Look<unknown>] | [string, Look<unknown>]) {
  if (args.length === 1) return vi.waitFor(args[0], { timeout: deadlineMs, interval: 5 });
  const [what, look] = args;
  const startMs = performance.now();
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    if (performance.now() - startMs > deadlineMs) {
      throw new Error(`did not happen within ${deadlineMs} ms: ${what}`);
    }
    await pause(2);
  }
}
