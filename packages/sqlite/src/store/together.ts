// Helpers for running independent file operations concurrently.

const GROUP_SIZE = 32;

/**
 * Like `Promise.all`, but waits for every operation to settle before rejecting. Otherwise a write
 * that's still in flight could undo the caller's cleanup.
 */
export async function together(
  operations: readonly (Promise<unknown> | undefined)[],
): Promise<void> {
  const results = await Promise.allSettled(operations.filter((each) => each !== undefined));
  const failure = results.find((result) => result.status === "rejected");
  if (failure !== undefined) throw failure.reason;
}

/**
 * Splits a large task into groups of operations to run concurrently.
 *
 * If they ran one at a time, each operation would have to wait for a turn of the worker's busy
 * event loop, and a checkpoint of scattered pages would be slow enough to block writes. Larger
 * groups would delay Raft log writes, which share the same thread pool.
 */
export function* inGroups<Part>(parts: Iterable<Part>): Generator<readonly Part[]> {
  const all = [...parts];
  for (let at = 0; at < all.length; at += GROUP_SIZE) yield all.slice(at, at + GROUP_SIZE);
}
