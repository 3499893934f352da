// Decides whether a call may have crashed a leader, based on the log and the retry marks set by its
// caller.

import { type CallRequest, type Completion, rejectedWith } from "@quorate/state/protocol";
import type { CachedResult } from "../format/cache-changes.ts";
import { TIME_LIMIT_MS } from "./time-limit.ts";

/**
 * What the leader should do with a call:
 *
 * - `run`: the call isn't suspect, so execute it normally.
 * - `needsStart`: commit a start record before executing the call.
 * - `runLimited`: this leader has committed the start record, so execute the call under the time
 *   limit.
 * - `tooEarly`: the previous leader might still clear its start record, so make the caller retry.
 * - `poison`: never execute the call again.
 */
type Verdict = "run" | "needsStart" | "runLimited" | "tooEarly" | "poison";

/**
 * How long to allow for the previous leader's error to reach the caller. This is needed because
 * callers retry as soon as they learn about a new leader, and count any unanswered attempts as
 * lost.
 */
export const CLEARING_MS = 1000;

type Evidence = {
  /** The call's start record, if it has one. */
  readonly started: CachedResult | undefined;
  readonly term: number;
  /** The time since this leader was elected. */
  readonly ledMs: number;
  /** True if the call has exceeded the time limit on this leader. */
  readonly hasTimedOut: boolean;
};

/** Decides what the leader should do with a call that doesn't have a result yet. */
export function verdictOn(request: CallRequest, evidence: Evidence): Verdict {
  const { started, term, ledMs, hasTimedOut } = evidence;
  if (started === undefined) {
    // A call without a request ID or key can't be matched to its start record, so requiring one
    // would restart the call forever.
    const hasId = request.requestId !== undefined || request.key !== undefined;
    return request.isRetry === true && hasId ? "needsStart" : "run";
  }
  // The start record exists but hasn't committed yet.
  if (started.index === 0) return "needsStart";
  // The leader that logged this start record later responded with an error, so the call can't have
  // crashed it.
  if ((request.clearedStarts ?? 0) > (started.clearedStarts ?? 0)) return "needsStart";
  if (started.term === term) return hasTimedOut ? "poison" : "runLimited";
  // An earlier leader started the call, but that only suggests a crash if the caller lost contact
  // with that leader as well.
  if (request.wasLostTwice !== true) return "needsStart";
  return ledMs < CLEARING_MS ? "tooEarly" : "poison";
}

export function earlyRejection(): Completion {
  return rejectedWith(
    "QUORATE_BUSY",
    "the previous leader started this call and may still respond",
    { reason: "earlierLeader" },
  );
}

export function poisonRejection(hasTimedOut: boolean): Completion {
  const message = hasTimedOut
    ? "the call was retried after its leader failed, and the retry didn't finish within " +
      `${TIME_LIMIT_MS} ms`
    : "the call was retried after its leader failed, and the next leader also failed while " +
      "running it";
  return rejectedWith("QUORATE_POISON_COMMAND", message);
}
