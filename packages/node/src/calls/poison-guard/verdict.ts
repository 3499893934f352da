// Decides whether a call may have crashed a leader, based on its start record.

import { printable } from "@quorate/contracts/adapter-kit";
import { type CallRequest, type Completion, rejectedWith } from "@quorate/state/protocol";
import type { CachedResult } from "../format/cache-changes.ts";
import type { NewCall } from "../leader/running-call.ts";
import { MAX_TIMEOUTS, TIME_LIMIT_MS } from "./time-limit.ts";

/**
 * What the leader should do with a call:
 *
 * - `run`: the call isn't suspect, so execute it normally.
 * - `needsStart`: commit a start record before executing the call.
 * - `runLimited`: this leader has committed the start record, so execute the call under the time
 *   limit.
 * - `heldBack`: the call may be crashing leaders, so make the caller retry later.
 * - `poison`: never execute the call again.
 */
type Verdict = "run" | "needsStart" | "runLimited" | "heldBack" | "poison";

/** How long a leader waits before starting a call that two earlier leaders didn't finish. */
export const HOLD_MS = 30_000;

type Evidence = {
  /** The call's start record, if it has one. */
  readonly started: CachedResult | undefined;
  readonly term: number;
  /** The time since this leader was elected. */
  readonly ledMs: number;
  /** How many times the call has exceeded the time limit on this leader. */
  readonly timeouts: number;
};

/** Decides what the leader should do with a call that doesn't have a result yet. */
export function verdictOn(request: CallRequest, evidence: Evidence): Verdict {
  const { started, term, ledMs, timeouts } = evidence;
  if (started === undefined) {
    // A call without a request ID or key can't be matched to its start record, so requiring one
    // would restart the call forever.
    const hasId = request.requestId !== undefined || request.key !== undefined;
    return request.isRetry === true && hasId ? "needsStart" : "run";
  }
  // The start record exists but hasn't committed yet.
  if (started.index === 0) return "needsStart";
  if (started.term === term) return timeouts < MAX_TIMEOUTS ? "runLimited" : "poison";
  // An earlier leader started this call but never finished it. The call may have crashed that
  // leader, or there may have been an ordinary failover. Because we can't tell which, we may delay
  // the call, but we must never reject it as poison.
  return (started.lostStarts ?? 0) > 0 && ledMs < HOLD_MS ? "heldBack" : "needsStart";
}

/**
 * Only an application's commands get `details.holdMs`, which makes their callers stop retrying if
 * they time out during the hold (see `Attempts`). Quorate's own calls must never give up.
 */
export function heldBackRejection(call: NewCall, ledMs: number): ReturnType<typeof rejectedWith> {
  const { name = "unknown", isBuiltIn = true } = descriptionOf(call) ?? {};
  const command = printable(name);
  const message =
    `command "${command}" may be crashing nodes, because two leaders in a row failed to finish ` +
    `it. It's on hold until ${HOLD_MS} ms after the last election`;
  const hold = isBuiltIn ? {} : { holdMs: HOLD_MS - ledMs };
  return rejectedWith("QUORATE_BUSY", message, { reason: "earlierLeader", command, ...hold });
}

function descriptionOf({ engine, request }: NewCall) {
  try {
    return engine.describe?.(request.body);
  } catch {
    return undefined; // a malformed request mustn't stop the leader
  }
}

export function poisonRejection(): Completion {
  const message =
    `the call was rejected because it exceeded the ${TIME_LIMIT_MS} ms time limit twice while ` +
    "being retried";
  return rejectedWith("QUORATE_POISON_COMMAND", message);
}
