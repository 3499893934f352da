// Tracks when a call with an idempotency key began, measured on the cluster's `elapsedMs` clock.
//
// A retry can start while its key is still valid but reach the leader after the key has expired,
// which would make it look like a new call. To prevent that, each request says when the call began,
// and the leader rejects it if any key that was valid at that time has since been deleted.
//
// Callers can't read the cluster's clock, so they send a lower bound: the latest time they've seen.
// If that turns out to be too early, the rejection includes what they need to correct it.

import type { Clock } from "@quorate/contracts";
import { type Completion, type Rejected, rejectedWith } from "../protocol/completion.ts";

type LateDetails = {
  /** The cluster time at which the call was rejected. */
  readonly elapsedMs: number;
  /** The leader still has every key that was valid at or after this time. */
  readonly completeSinceMs: number;
};

export class CallStart {
  /** See `CallIdentity.beganMs`. */
  beganMs: number;
  readonly #clock: Pick<Clock, "now" | "wallTime">;
  readonly #monotonicMs: number;
  readonly #wallMs: number;

  /** `seenMs` is any `elapsedMs` value that the cluster has already committed, or 0. */
  constructor(clock: Pick<Clock, "now" | "wallTime">, seenMs: number) {
    this.beganMs = seenMs;
    this.#clock = clock;
    this.#monotonicMs = clock.now();
    this.#wallMs = clock.wallTime();
  }

  /**
   * Corrects `beganMs` using the details of a rejection. Returns true if the call was only rejected
   * because `beganMs` was too early, in which case the caller should resend it.
   */
  correctBy(completion: Completion): boolean {
    const details = lateDetailsOf(completion);
    if (details === undefined) return false;
    const clock = this.#clock;
    // Check both clocks, because the monotonic clock stops while the host is suspended and the wall
    // clock can jump backwards.
    const ageMs = Math.max(clock.now() - this.#monotonicMs, clock.wallTime() - this.#wallMs);
    // This is still a lower bound, because cluster time never advances faster than real time.
    this.beganMs = Math.max(this.beganMs, Math.floor(details.elapsedMs - ageMs));
    return this.beganMs >= details.completeSinceMs;
  }
}

/**
 * Builds the rejection that the leader sends when a call's idempotency key may already have
 * expired.
 */
export function tooLateForKey(details: LateDetails): Rejected {
  const message =
    "the call was not run because it was delayed for so long that its idempotency key may have " +
    "expired; an earlier call with the same key may have taken effect";
  return rejectedWith("QUORATE_RESULT_DISCARDED", message, details);
}

function lateDetailsOf(completion: Completion): LateDetails | undefined {
  if (completion.type === "ok" || completion.message === undefined) return undefined;
  const { elapsedMs, completeSinceMs }: Partial<LateDetails> = Object(completion.details);
  if (elapsedMs === undefined || completeSinceMs === undefined) return undefined;
  return { elapsedMs, completeSinceMs };
}
