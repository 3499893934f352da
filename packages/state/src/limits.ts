// The limits of a replicated state. The leader checks them when it runs a call, so nodes may have
// different limits.

import { check, schema } from "@quorate/contracts/adapter-kit";
import { checkOptionValues, type OptionTable, row } from "@quorate/contracts/internal";

/** The limits of a replicated state. Only the limits of the current leader apply. */
export type StateLimits = {
  /**
   * The memory of all records, in bytes. Beyond it, writes that make the state larger are rejected.
   * Default: a quarter of the memory that the process may use, at most 1 GiB.
   */
  readonly maxStateBytes: number;
  /** The size of the writes and the result of one call or batch, in bytes. Default 32 MiB. */
  readonly maxEffectBytes: number;
  /** The size of the latest writes that the change feed keeps, in bytes. Default 16 MiB. */
  readonly feedBytes: number;
  /**
   * The memory of all results that are kept for retries, in bytes. Beyond it, new calls with a
   * session or a key are rejected. Default: an eighth of the heap, at most 256 MiB.
   */
  readonly maxResultBytes: number;
  /** How long the result of a call with an idempotency key is kept, in ms. Default one minute. */
  readonly keyWindowMs: number;
  /** A session that is not used for this long ends, in ms. Default 10 minutes. */
  readonly sessionTimeoutMs: number;
  /** The number of open sessions. Beyond it, a client cannot open a session. Default 10,000. */
  readonly maxSessions: number;
  /**
   * How far a call may be ahead of the oldest unacknowledged call of its session. Default 10,000.
   */
  readonly maxInFlight: number;
};

const limit = row.wholeNumber({ from: 1 });

/** The rows have no defaults, because those depend on the memory: see `resolveLimits`. */
export const stateLimitOptions: OptionTable<keyof StateLimits> = {
  maxStateBytes: { ...limit, description: "memory limit for the replicated state" },
  maxEffectBytes: { ...limit, description: "maximum size of one request's writes and results" },
  feedBytes: { ...limit, description: "size of the change feed's history" },
  maxResultBytes: {
    ...limit,
    description: "memory limit for results saved for retries",
  },
  keyWindowMs: { ...limit, description: "how long idempotency keys are remembered" },
  sessionTimeoutMs: limit,
  maxSessions: limit,
  maxInFlight: limit,
};

const MiB = 1024 * 1024;
const unlimited = { processBytes: Infinity, heapBytes: Infinity };

/**
 * Returns the user's limits, completed with defaults that fit the memory of the process. Throws
 * `QUORATE_OPTIONS_INVALID` for an unknown name or a value that is not a positive whole number.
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
    sessionTimeoutMs: 600_000,
    maxSessions: 10_000,
    maxInFlight: 10_000,
  };
  const limits = { ...defaults };
  const hint = "correct the limits of the replicated state";
  const nameSchema = schema.oneOf(...Object.keys(defaults));
  for (const [name, value] of Object.entries<unknown>(given)) {
    check(nameSchema, { name: "the name of a limit", value: name, hint });
    if (value !== undefined) Object.assign(limits, { [name]: value });
  }
  checkOptionValues(stateLimitOptions, limits, { prefix: "limits.", hint });
  return limits;
}
