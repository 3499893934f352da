// Helpers for inspecting and firing a `LoneServer`'s timer.

import type { LoneServer } from "./lone-server.ts";

/** Returns the number of milliseconds until the server's next deadline. */
export function timeoutOf(server: LoneServer): number {
  return server.raft.nextDeadline() - server.now;
}

/** Advances the clock to `lateMs` after the server's next deadline, and fires the timer. */
export function expire(server: LoneServer, lateMs = 0): void {
  server.now = server.raft.nextDeadline() + lateMs;
  server.raft.tick(server.now);
}
