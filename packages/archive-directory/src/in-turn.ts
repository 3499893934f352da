// Serializes the archive's file operations.
//
// Node.js runs all file I/O on a pool of four threads. An operation on an unreachable network share
// blocks its thread and can't be cancelled, so four retries would exhaust the pool. Log writes
// would then stall, and an archive outage would take down the cluster.
//
// We use an explicit queue rather than a promise chain so that aborted calls can be removed from
// it.

const waiting = new Set<() => void>();
let isBusy = false;

/**
 * Runs `work` once all earlier operations have finished. `signal` cancels the wait, but not `work`
 * itself.
 */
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

/**
 * Removes aborted calls from the queue, since each retry would otherwise keep its object in memory.
 */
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
