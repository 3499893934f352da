// Runs independent file operations at the same time.

const GROUP_SIZE = 32;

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

/**
 * Splits the parts of a large task into groups whose operations run together.
 *
 * One at a time, each operation would wait for a turn of the busy worker. A checkpoint of scattered
 * pages would then take so long that writes must wait for it. A larger group would delay the writes
 * of the log, which use the same thread pool.
 */
export function* inGroups<Part>(parts: Iterable<Part>): Generator<readonly Part[]> {
  const all = [...parts];
  for (let at = 0; at < all.length; at += GROUP_SIZE) yield all.slice(at, at + GROUP_SIZE);
}
