// Sends a read-only request several ways without waiting for the slow ones. An advertised address
// may drop packets, and a load balancer may pick a node that's frozen or cut off from the others.

import type { Cli } from "../program/cli.ts";

export type Attempt<Result> = (signal: AbortSignal) => Promise<Result>;

/** How long to wait for an attempt before also starting the next one. */
const HEDGE_MS = 300;
const BALANCER_ATTEMPTS = 3;

/**
 * Repeats an attempt if the command only has one endpoint. That endpoint may be a load balancer, in
 * which case each new connection has a chance of reaching a different node.
 */
export function repeatForBalancer<Result>(cli: Cli, attempt: Attempt<Result>): Attempt<Result>[] {
  const length = cli.endpoints().length === 1 ? BALANCER_ATTEMPTS : 1;
  return Array.from({ length }, () => attempt);
}

/**
 * Starts each attempt once the previous one has finished or is slow, until a result is good enough,
 * and then aborts the rest. Resolves with the finished attempts' results, in the order of
 * `attempts`. Rejects as soon as any attempt does.
 */
export async function hedge<Result>(
  attempts: readonly Attempt<Result>[],
  isEnough: (result: Result) => boolean,
): Promise<readonly Result[]> {
  const results: Result[][] = attempts.map(() => []);
  const enough = Promise.withResolvers<void>();
  const done = new AbortController();
  const started: Promise<unknown>[] = [];
  const run = async (attempt: Attempt<Result>, position: number): Promise<void> => {
    const result = await attempt(done.signal);
    results[position] = [result];
    if (isEnough(result)) enough.resolve();
  };
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    for (const [position, attempt] of attempts.entries()) {
      const finished = run(attempt, position).catch(enough.reject);
      started.push(finished);
      const slow = new Promise((resolve) => void (timer = setTimeout(resolve, HEDGE_MS)));
      await Promise.race([enough.promise, finished, slow]);
      clearTimeout(timer);
      if (results.flat().some(isEnough)) return results.flat();
    }
    await Promise.race([enough.promise, Promise.all(started)]);
    return results.flat();
  } finally {
    clearTimeout(timer);
    done.abort();
  }
}

/** Resolves with the result of the first attempt to finish, or rejects with its error. */
export async function firstToFinish<Result>(attempts: readonly Attempt<Result>[]): Promise<Result> {
  const first = Promise.withResolvers<Result>();
  const settling = attempts.map((attempt): Attempt<void> => {
    return (signal) => attempt(signal).then(first.resolve, first.reject);
  });
  const [result] = await Promise.all([first.promise, hedge(settling, () => true)]);
  return result;
}
