// The time at which a call with an idempotency key began, in the `elapsedMs` of the cluster.
//
// A retry may begin within the window of its key, and reach the leader after the key was deleted.
// It would look like a new call. So each request says when its call began, and the leader rejects
// it if it has deleted any key that was valid then.
//
// A caller does not have the clock of the cluster, so it names a time that is certainly not too
// late: the latest that it has seen. If that time is too early, the rejection helps to correct it.

import type { Clock } from "@quorate/contracts";
import { type Completion, type Rejected, rejectedWith } from "../protocol/completion.ts";

type LateDetails = {
  /** The time of the rejection. */
  readonly elapsedMs: number;
  /** The leader has every key that was valid at this time or later. */
  readonly completeSinceMs: number;
};

export class CallStart {
  /** See `CallIdentity.beganMs`. */
  beganMs: number;
  readonly #clock: Pick<Clock, "now" | "wallTime">;
  readonly #monotonicMs: number;
  readonly #wallMs: number;

  /** `seenMs` is any `elapsedMs` that the cluster has committed by now, or 0. */
  constructor(clock: Pick<Clock, "now" | "wallTime">, seenMs: number) {
    this.beganMs = seenMs;
    this.#clock = clock;
    this.#monotonicMs = clock.now();
    this.#wallMs = clock.wallTime();
  }

  /**
   * Returns true if the call was rejected only because `beganMs` was too early. It is corrected
   * then, and the caller sends the request again.
   */
  correctBy(completion: Completion): boolean {
    const details = lateDetailsOf(completion);
    if (details === undefined) return false;
    const clock = this.#clock;
    // The monotonic clock stops on a suspended machine, and the wall clock can be set back.
    const ageMs = Math.max(clock.now() - this.#monotonicMs, clock.wallTime() - this.#wallMs);
    // The time of the cluster never runs faster than real time.
    this.beganMs = Math.max(this.beganMs, Math.floor(details.elapsedMs - ageMs));
    return this.beganMs >= details.completeSinceMs;
  }
}

/** Returns the leader's rejection of a call whose key it may have deleted. */
export function tooLateForKey(details: LateDetails): Rejected {
  const message =
    "the call was delayed for so long that its idempotency key may have expired meanwhile, " +
    "so it was not run; an earlier call with that key may have taken effect";
  return rejectedWith("QUORATE_RESULT_DISCARDED", message, details);
}

function lateDetailsOf(completion: Completion): LateDetails | undefined {
  if (completion.type === "ok" || completion.message === undefined) return undefined;
  const { elapsedMs, completeSinceMs }: Partial<LateDetails> = Object(completion.details);
  if (elapsedMs === undefined || completeSinceMs === undefined) return undefined;
  return { elapsedMs, completeSinceMs };
}
