// Some tests need root, loop devices or strace. On a machine without them, these tests are skipped.
// The reason becomes part of the title, so that it shows in the summary of the run.

/** Runs a trial. Returns `problem` with the cause if it fails, and `undefined` if it succeeds. */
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
 * Returns the suffix for the title of a skipped test, or an empty string if there is no obstacle.
 */
export function skipped(obstacle: string | undefined): string {
  return obstacle === undefined ? "" : ` (skipped: ${obstacle})`;
}
