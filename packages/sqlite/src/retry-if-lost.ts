// Runs a transaction again after the cluster has rolled it back.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { aborted } from "@quorate/contracts/internal";

/** The options of `retryIfLost`. */
export type RetryOptions = {
  /** The most runs after the first one. A whole number from 0. */
  readonly retries: number;
  /** After its abort, a loss rejects with `QUORATE_ABORTED`, and is not retried. */
  readonly signal?: AbortSignal | undefined;
};

export const retriesSchema: schema.Schema = schema.wholeNumber({ from: 0 });
const optionsSchema = schema.exactObject<RetryOptions>({
  retries: retriesSchema,
  signal: schema.optional(schema.signal),
});
/** A chain of causes can be a cycle. */
const MAX_CAUSES = 20;

/**
 * Calls `run` again if it rejects with a retryable `QUORATE_TRANSACTION_LOST`, or with an error
 * that has such a `cause`. It is the option `retries` of `db.transaction`, for the transaction of
 * an ORM. Settles like the last run.
 *
 * `run` must contain one transaction and no other write, because all of it runs again.
 *
 * @example
 * await retryIfLost(() => orm.transaction(placeOrder), { retries: 3 });
 */
export async function retryIfLost<Value>(
  run: () => PromiseLike<Value>,
  options: RetryOptions,
): Promise<Value> {
  checkArgument(schema.callback, "run", run);
  checkArgument(optionsSchema, "options", options);
  const { retries, signal } = options;
  for (let retried = 0; ; retried += 1) {
    try {
      return await run();
    } catch (error) {
      if (retried === retries || !isRetryableLoss(error)) throw error;
    }
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
  }
}

/** The outermost error with an outcome decides: its causes describe only a part of the work. */
function isRetryableLoss(error: unknown): boolean {
  let current = error;
  for (let depth = 0; depth < MAX_CAUSES; depth += 1) {
    const { code, outcome, retryable, cause }: Record<string, unknown> = Object(current);
    if (outcome !== undefined) {
      return code === "QUORATE_TRANSACTION_LOST" && outcome === "none" && retryable === true;
    }
    current = cause;
  }
  return false;
}
