// A minimal test runner that prints and counts the result of each check. A check fails if it
// throws.
import { availableParallelism } from "node:os";

export const counts = { passed: 0, failed: 0 };

/** Runs a check and resolves to true if it passed. */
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
 * Processes up to four items concurrently, and rejects with all of their errors once every item has
 * finished. An empty list is also an error, because the check would otherwise pass without testing
 * anything.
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
