// Runs independent file operations at the same time.

/**
 * Like `Promise.all`, but rejects only when every operation has ended. Otherwise a write that is
 * still in flight could undo the cleanup that follows the error.
 */
export async function together(
  operations: readonly (Promise<unknown> | undefined)[],
): Promise<void> {
  const results = await Promise.allSettled(operations.filter((each) => each !== undefined));
  const failure = results.find((result) => result.status === "rejected");
  if (failure !== undefined) throw failure.reason;
}
