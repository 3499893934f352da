// Decides from the log and from the marks of its caller whether a call may have stopped a leader.

import { type CallRequest, type Completion, rejectedWith } from "@quorate/state/protocol";
import type { CachedResult } from "../format/cache-changes.ts";
import { TIME_LIMIT_MS } from "./time-limit.ts";

/**
 * - `run`: the call is under no suspicion.
 * - `needsStart`: the leader must first commit that it starts the call.
 * - `runLimited`: this leader has committed the start, and runs the call under the time limit.
 * - `tooEarly`: the previous leader may still clear its start, so the caller must retry.
 * - `poison`: the call must not run again.
 */
type Verdict = "run" | "needsStart" | "runLimited" | "tooEarly" | "poison";

/**
 * The time that an error of the previous leader gets to reach its caller. Callers retry as soon as
 * they know a new leader, and count the attempts that are still open as lost.
 */
export const CLEARING_MS = 1000;

type Evidence = {
  /** The logged start of the call, if it has one. */
  readonly started: CachedResult | undefined;
  /** The term of this leader. */
  readonly term: number;
  /** The time since the election of this leader. */
  readonly ledMs: number;
  /** True if the call has exceeded the time limit on this leader. */
  readonly hasTimedOut: boolean;
};

/** Decides how a leader treats a call that has no result yet. */
export function verdictOn(request: CallRequest, evidence: Evidence): Verdict {
  const { started, term, ledMs, hasTimedOut } = evidence;
  if (started === undefined) {
    // The start of an anonymous call could never be found again, so it would be started for ever.
    const hasId = request.requestId !== undefined || request.key !== undefined;
    return request.isRetry === true && hasId ? "needsStart" : "run";
  }
  // The start is recorded, but not committed yet.
  if (started.index === 0) return "needsStart";
  // The leader of this start has since responded with an error, so the call has not stopped it.
  if ((request.clearedStarts ?? 0) > (started.clearedStarts ?? 0)) return "needsStart";
  if (started.term === term) return hasTimedOut ? "poison" : "runLimited";
  // An earlier leader started the call. That counts only if the caller has lost that leader too.
  if (request.wasLostTwice !== true) return "needsStart";
  return ledMs < CLEARING_MS ? "tooEarly" : "poison";
}

export function earlyRejection(): Completion {
  return rejectedWith(
    "QUORATE_BUSY",
    "the previous leader has begun the call, and may still respond",
    { reason: "earlierLeader" },
  );
}

export function poisonRejection(hasTimedOut: boolean): Completion {
  const message = hasTimedOut
    ? `the call was retried after its leader was lost, and did not end within ${TIME_LIMIT_MS} ms`
    : "the call was retried after its leader was lost, and the next leader was lost with it too";
  return rejectedWith("QUORATE_POISON_COMMAND", message);
}
