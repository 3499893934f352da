// The timer of a lone server.

import type { LoneServer } from "./lone-server.ts";

/** Returns the time until the server's next deadline. */
export function timeoutOf(server: LoneServer): number {
  return server.raft.nextDeadline() - server.now;
}

/** Moves the time to the next deadline, or `lateMs` beyond it, and lets the timer fire. */
export function expire(server: LoneServer, lateMs = 0): void {
  server.now = server.raft.nextDeadline() + lateMs;
  server.raft.tick(server.now);
}
