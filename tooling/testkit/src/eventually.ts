// Polls for a condition, so that tests don't have to sleep for a fixed time.
import { setTimeout as pause } from "node:timers/promises";
import { vi } from "vitest";

/** The timeout is generous because tests can run many times slower on a busy host. */
const deadlineMs = 60_000;

type Look<Value> = () => Value | Promise<Value>;

/** Retries `expectation` until it stops throwing. On timeout, rejects with the last error. */
export function eventually<Value>(expectation: Look<Value>): Promise<Value>;
/**
 * Polls `look` until it returns something other than undefined, and resolves to that value. Rejects
 * immediately if `look` throws.
 */
export function eventually<Value>(what: string, look: Look<Value | undefined>): Promise<Value>;
export async function eventually(...args: [Look<unknown>] | [string, Look<unknown>]) {
  if (args.length === 1) return vi.waitFor(args[0], { timeout: deadlineMs, interval: 5 });
  const [what, look] = args;
  const startMs = performance.now();
  for (;;) {
    const found = await look();
    if (found !== undefined) return found;
    if (performance.now() - startMs > deadlineMs) {
      throw new Error(`timed out after ${deadlineMs} ms waiting for: ${what}`);
    }
    await pause(2);
  }
}
