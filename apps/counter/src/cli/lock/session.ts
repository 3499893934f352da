// The connection of the commands for locks and jobs.

import { hostname } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import { type Locks, locks } from "@quorate/locks";
import type { Cli } from "../cli.ts";
import { askCluster, connectClient } from "../requests.ts";

/** The share of the time to live that a program gets to stop before its lock passes on. */
export const GRACE = 0.15;
const CLOCK_DRIFT = 0.1;
/** Long enough for a change of the leader. A lock that is not released expires. */
const RELEASE_WITHIN_MS = 2000;

type Session = AsyncDisposable & { readonly locks: Locks };

/** Connects a client. Disposing of the result waits for releases in flight, and then closes it. */
export async function openLocks(
  cli: Cli,
  { owner = `${hostname()}:${process.pid}` }: { readonly owner?: string } = {},
): Promise<Session> {
  // Reports wrong endpoints and certificates like every other command.
  await askCluster(cli, { path: "/v1/status" });
  const client = await connectClient(cli);
  // An aborted `acquire` leaves its queue in the background. If the client closed before that, the
  // lock would pass to a process that has ended.
  const releases: Promise<unknown>[] = [];
  const release: typeof client.call.locks.release = (input, bounds) => {
    const releasing = client.call.locks.release(input, bounds);
    releases.push(releasing);
    return releasing;
  };
  const commands = new Proxy(client.call.locks, {
    get: (all, name): unknown => (name === "release" ? release : Reflect.get(all, name)),
  });
  const { read, watch, signal } = client;
  const caller = { call: { locks: commands }, read, watch, signal };
  return {
    locks: locks(caller, { owner, maxClockDrift: GRACE + CLOCK_DRIFT }),
    async [Symbol.asyncDispose]() {
      const timeout = pause(RELEASE_WITHIN_MS, undefined, { ref: false });
      await Promise.race([Promise.allSettled(releases), timeout]);
      await client.close();
    },
  };
}
