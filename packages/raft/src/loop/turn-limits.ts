// Limits how much work a single event loop turn does, however large the backlog. A leader can't
// send heartbeats in the middle of a turn, so its followers would mistake a long turn for a
// failure.

import { defaultLimits } from "@quorate/core/internal";

/**
 * The maximum size of a batch of proposals that the leader writes at once. A larger command is
 * written on its own. This matches the message size that followers write, because a leader making
 * bigger writes would conclude that its own disk is the slow one.
 */
export const MAX_WRITE_BYTES: number = defaultLimits.maxAppendBytes;

/** How long the state machine can apply commands or serve queries before it has to yield. */
export const MAX_MACHINE_MS = 20;

/**
 * The maximum number of proposals to time out in one pass. Rejecting them is expensive because each
 * error captures a stack trace.
 */
export const MAX_TIMEOUTS = 2000;
