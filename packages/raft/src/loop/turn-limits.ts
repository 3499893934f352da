// The most work that one turn of the loop does, however much is waiting. A leader sends no
// heartbeats during a turn, so its followers would take a long turn for a failure.

import { defaultLimits } from "@quorate/core/internal";

/**
 * The proposals in one write of a leader. A larger command is written alone. Followers write one
 * message of this size at a time, so a leader with larger writes would take its own disk for slow.
 */
export const MAX_WRITE_BYTES: number = defaultLimits.maxAppendBytes;

/** The time for which the state machine applies commands, or serves queries, without a break. */
export const MAX_MACHINE_MS = 20;

/** The proposals that one check of the deadlines rejects. Each error captures a stack trace. */
export const MAX_TIMEOUTS = 2000;
