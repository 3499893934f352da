// Runs checks, prints the result of each, and counts them. A check fails by throwing.
import { availableParallelism } from "node:os";

export const counts = { passed: 0, failed: 0 };

/** Resolves with whether the check passed. */
export async function check(title: string, body: () => unknown): Promise<boolean> {
  const startMs = performance.now();
  try {
    await body();
    console.log(`✓ ${title} (${((performance.now() - startMs) / 1000).toFixed(1)} s)`);
    counts.passed++;
    return true;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    console.log(`✗ ${title}\n${message.replaceAll(/^/gm, "    ")}`);
    counts.failed++;
    return false;
  }
}

/**
 * Works on up to four items at a time. Rejects after the last item, with the errors of all items.
 * An empty list is an error too, because it would check nothing.
 */
export async function forAll<T>(
  items: readonly T[],
  work: (item: T) => Promise<unknown>,
): Promise<void> {
  const problems: string[] = items.length === 0 ? ["there is nothing to check"] : [];
  const queue = items.values();
  const worker = async (): Promise<void> => {
    for (const item of queue) {
      await work(item).catch((error: unknown) => problems.push(String(error)));
    }
  };
  await Promise.all(Array.from({ length: Math.min(4, availableParallelism()) }, worker));
  assertNone(problems);
}

export function assertNone(problems: readonly string[]): void {
  if (problems.length > 0) throw new Error(problems.join("\n"));
}
