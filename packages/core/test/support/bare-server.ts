// The state of one server without the rules, to test an addition alone. The test sets the time.

import { completeOptions } from "../../src/data/options.ts";
import type { RaftOptions } from "../../src/index.ts";
import { emptyState } from "../../src/state/restored-state.ts";
import { Server } from "../../src/state/server.ts";

/** Returns the state of n1, a new server of three. */
export function bareServer(options: Partial<RaftOptions> = {}): Server {
  const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
  const complete = completeOptions({ id: "n1", configuration, random: () => 0.5, ...options });
  return new Server(complete, emptyState);
}

/** Returns a server at the time 200 that extends its timeouts by 650 ms, after two delays. */
export function delayedServer(): Server {
  const server = bareServer({ timing: { adaptive: true } });
  for (const now of [100, 200]) {
    server.now = now;
    server.adaptive.onDelay(server, 100);
  }
  return server;
}

/** Begins a write, and returns its sequence number. */
export function beginWrite({ durability, log, now }: Server): number {
  durability.hardStateChanged({ term: 0, votedFor: undefined });
  return durability.takeWrite(log, now)?.sequence ?? 0;
}

/** Performs writes of these durations, one after the other. */
export function performWrites(server: Server, durationsMs: readonly number[]): void {
  for (const ms of durationsMs) {
    const sequence = beginWrite(server);
    server.now += ms;
    server.disk.onWritten(server);
    server.durability.completed(sequence, server.now);
  }
}
