// Helpers that create a server's state without the Raft rules around it, so that an extension can
// be tested in isolation. The test controls the clock.

import { completeOptions } from "../../src/data/options.ts";
import type { RaftOptions } from "../../src/index.ts";
import { emptyState } from "../../src/state/restored-state.ts";
import { Server } from "../../src/state/server.ts";

/** Returns the initial state of n1 in a new three-node cluster. */
export function bareServer(options: Partial<RaftOptions> = {}): Server {
  const configuration = { voters: ["n1", "n2", "n3"], learners: [] };
  const complete = completeOptions({ id: "n1", configuration, random: () => 0.5, ...options });
  return new Server(complete, emptyState);
}

/**
 * Returns a server that has seen two delays and is therefore extending its timeouts by 650 ms. Its
 * clock reads 200 ms.
 */
export function delayedServer(): Server {
  const server = bareServer({ timing: { adaptive: true } });
  for (const now of [100, 200]) {
    server.now = now;
    server.adaptive.onDelay(server, 100);
  }
  return server;
}

/** Starts a storage write and returns its sequence number. */
export function beginWrite({ durability, log, now }: Server): number {
  durability.hardStateChanged({ term: 0, votedFor: undefined });
  return durability.takeWrite(log, now)?.sequence ?? 0;
}

/** Simulates a series of back-to-back writes with the given durations. */
export function performWrites(server: Server, durationsMs: readonly number[]): void {
  for (const ms of durationsMs) {
    const sequence = beginWrite(server);
    server.now += ms;
    server.disk.onWritten(server);
    server.durability.completed(sequence, server.now);
  }
}
