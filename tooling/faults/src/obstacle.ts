// Some tests need something of the machine that not every machine gives. There they are skipped, with the reason in their
// title, which the summary of the run repeats: they count neither as passed nor as failed, and are not silent.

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

/** The end of the title of a test that this obstacle skips; empty without an obstacle. */
export function skipped(obstacle: string | undefined): string {
  return obstacle === undefined ? "" : ` (skipped: ${obstacle})`;
}
