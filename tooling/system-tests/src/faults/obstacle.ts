// Helpers for skipping tests that need root, loop devices or strace on hosts where those aren't
// available. The reason is added to the test's title so that it shows up in the summary.

/**
 * Runs `trial` and returns undefined if it succeeds, or `problem` followed by the error if it
 * fails.
 */
export async function obstacleOf(
  problem: string,
  trial: () => Promise<void>,
): Promise<string | undefined> {
  try {
    await trial();
    return undefined;
  } catch (error) {
    return `${problem}: ${String(error).replaceAll(/\s+/g, " ").slice(0, 400)}`;
  }
}

/**
 * Returns a title suffix explaining why a test is skipped, or an empty string if it isn't skipped.
 */
export function skipped(obstacle: string | undefined): string {
  return obstacle === undefined ? "" : ` (skipped: ${obstacle})`;
}
