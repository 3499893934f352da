// A leader that is about to block its loop can announce that, which is not in the thesis. Otherwise
// its followers would elect another leader, and work that always takes longer than an election
// timeout could never be committed.

import { invalid } from "../data/errors.ts";
import type { Server } from "../state/server.ts";

/** Sets the time that the leader adds to its own timeouts, and to those of its followers. */
export function expectPause({ role, now }: Server, ms: number): void {
  if (!Number.isFinite(ms) || ms < 0) {
    throw invalid(`the expected pause is ${ms}`, "pass a number of milliseconds from 0 on");
  }
  if (role.name !== "leader" || ms === role.expectedPauseMs) return;
  role.expectedPauseMs = ms;
  // A follower applies the time to the timeout that its next heartbeat starts.
  role.heartbeatDue = now;
}
