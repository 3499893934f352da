// Resource limits for a replicated state. They're enforced by the leader when it runs a call, so
// they don't have to be the same on every node.

import { check, schema } from "@quorate/contracts/adapter-kit";
import { checkOptionValues, type OptionTable, row } from "@quorate/contracts/internal";

/** Resource limits for a replicated state. Only the current leader's limits apply. */
export type StateLimits = {
  /**
   * The maximum memory for all records, in bytes. Writes that would grow the state beyond this are
   * rejected. Defaults to a quarter of the memory available to the process, up to 1 GiB.
   */
  readonly maxStateBytes: number;
  /**
   * The maximum combined size of the writes and result of one call or batch, in bytes. Defaults to
   * 1/32 of the memory available to the process, up to 32 MiB.
   */
  readonly maxEffectBytes: number;
  /**
   * How many bytes of recent writes the change feed retains. Defaults to 1/64 of the memory
   * available to the process, up to 16 MiB.
   */
  readonly feedBytes: number;
  /**
   * The maximum memory for results saved for retries, in bytes. Above this limit, new calls that
   * use a session or an idempotency key are rejected. Defaults to an eighth of the heap or 1/16 of
   * the memory available to the process, whichever is smaller, up to 256 MiB.
   */
  readonly maxResultBytes: number;
  /**
   * The minimum time to keep the result of a call that has an idempotency key, in milliseconds.
   * Defaults to one minute.
   */
  readonly keyWindowMs: number;
  /**
   * How long to keep those results while they fit in a tenth of `maxResultBytes`, in milliseconds.
   * Defaults to 24 hours, or to `keyWindowMs` if you set that.
   */
  readonly maxKeyWindowMs: number;
  /** How long a session can be idle before it expires, in milliseconds. Defaults to 10 minutes. */
  readonly sessionTimeoutMs: number;
  /**
   * The maximum number of open sessions. Clients can't open new ones once it's reached. Defaults to
   * 10,000.
   */
  readonly maxSessions: number;
  /**
   * How far a call's sequence number may run ahead of the oldest unacknowledged call in its
   * session. Defaults to 10,000.
   */
  readonly maxInFlight: number;
};

const limit = row.wholeNumber({ from: 1 });

/**
 * This table doesn't include defaults, because they depend on the available memory. See
 * `resolveLimits`.
 */
export const stateLimitOptions: OptionTable<keyof StateLimits> = {
  maxStateBytes: { ...limit, description: "memory limit for the replicated state" },
  maxEffectBytes: { ...limit, description: "maximum size of one request's writes and results" },
  feedBytes: { ...limit, description: "size of the change feed's history" },
  maxResultBytes: {
    ...limit,
    description: "memory limit for results saved for retries",
  },
  keyWindowMs: { ...limit, description: "minimum time that idempotency keys are remembered" },
  maxKeyWindowMs: {
    ...limit,
    description: "how long idempotency keys are remembered if there is room",
  },
  sessionTimeoutMs: limit,
  maxSessions: limit,
  maxInFlight: limit,
};

const MiB = 1024 * 1024;
const unlimited = { processBytes: Infinity, heapBytes: Infinity };

/**
 * Fills in any limits that the user didn't set, using defaults scaled to the process's memory.
 * Throws `QUORATE_OPTIONS_INVALID` if a name is unknown or a value isn't a positive integer.
 */
export function resolveLimits(
  given: Partial<StateLimits> = {},
  { processBytes, heapBytes }: Record<"processBytes" | "heapBytes", number> = unlimited,
): StateLimits {
  const defaults: StateLimits = {
    maxStateBytes: Math.floor(Math.min(1024 * MiB, processBytes / 4)),
    maxEffectBytes: Math.floor(Math.min(32 * MiB, processBytes / 32)),
    feedBytes: Math.floor(Math.min(16 * MiB, processBytes / 64)),
    maxResultBytes: Math.floor(Math.min(256 * MiB, processBytes / 16, heapBytes / 8)),
    keyWindowMs: 60_000,
    maxKeyWindowMs: given.keyWindowMs ?? 86_400_000,
    sessionTimeoutMs: 600_000,
    maxSessions: 10_000,
    maxInFlight: 10_000,
  };
  const limits = { ...defaults };
  const hint = "fix the `limits` option";
  const nameSchema = schema.oneOf(...Object.keys(defaults));
  for (const [name, value] of Object.entries<unknown>(given)) {
    check(nameSchema, { name: "each key in `limits`", value: name, hint });
    if (value !== undefined) Object.assign(limits, { [name]: value });
  }
  checkOptionValues(stateLimitOptions, limits, { prefix: "limits.", hint });
  return limits;
}
