// Retries transactions that the cluster has rolled back.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { aborted } from "@quorate/contracts/internal";

/** Options for `retryIfLost`. */
export type RetryOptions = {
  /** The maximum number of retries after the first attempt. Must be a non-negative integer. */
  readonly retries: number;
  /**
   * Stops further retries. Once it's aborted, a lost transaction rejects with `QUORATE_ABORTED`
   * instead of being retried.
   */
  readonly signal?: AbortSignal | undefined;
};

export const retriesSchema: schema.Schema = schema.wholeNumber({ from: 0 });
const optionsSchema = schema.exactObject<RetryOptions>({
  retries: retriesSchema,
  signal: schema.optional(schema.signal),
});
/** Limits how far we follow an error's `cause` chain, since the chain could contain a cycle. */
const MAX_CAUSES = 20;

/**
 * Calls `run`, and retries if it rejects with a retryable `QUORATE_TRANSACTION_LOST` error or an
 * error whose `cause` is one. This does for ORM transactions what the `retries` option does for
 * `db.transaction`. Resolves or rejects with the result of the last attempt.
 *
 * Because the whole of `run` is repeated, it must contain a single transaction and no other writes.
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

/**
 * Only the outermost error that has an `outcome` is considered, because its causes describe just
 * part of the work.
 */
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
