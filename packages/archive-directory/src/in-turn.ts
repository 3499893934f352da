// Runs one operation on the archive's files at a time.
//
// Node has four threads for all file operations. An operation on a network share that is away
// blocks its thread, and cannot be aborted. After four retries, no thread would be left for the
// writes of the log, and the archive would have stopped the cluster.
//
// A chain of promises would keep the order too, but an aborted call could not leave it.

const waiting = new Set<() => void>();
let isBusy = false;

/** Calls `work` after all earlier operations. An abort ends only the wait for them. */
export async function inTurn<Result>(
  work: () => Promise<Result>,
  signal?: AbortSignal,
): Promise<Result> {
  signal?.throwIfAborted();
  if (isBusy) await untilTurn(signal);
  isBusy = true;
  try {
    return await work();
  } finally {
    const [next] = waiting;
    isBusy = next !== undefined;
    next?.();
  }
}

/** An aborted call leaves the queue. Otherwise each retry would keep its object in memory. */
function untilTurn(signal: AbortSignal | undefined): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const leave = (): void => {
    waiting.delete(leave);
    signal?.removeEventListener("abort", leave);
    if (signal?.aborted === true) reject(signal.reason);
    else resolve();
  };
  waiting.add(leave);
  signal?.addEventListener("abort", leave);
  return promise;
}
