// The connection of the commands for locks and jobs.

import { hostname } from "node:os";
import { type Locks, locks } from "@quorate/locks";
import type { Cli } from "../program/cli.ts";
import { connectClient } from "../cluster/client.ts";
import { askCluster } from "../cluster/requests.ts";

/** The share of the time to live that a program gets to stop before its lock passes on. */
export const GRACE = 0.15;
const CLOCK_DRIFT = 0.1;

type Session = AsyncDisposable & { readonly locks: Locks };

/** Connects a client. Disposing of the result leaves all queues and releases all locks. */
export async function openLocks(
  cli: Cli,
  { owner = `${hostname()}:${process.pid}` }: { readonly owner?: string } = {},
): Promise<Session> {
  // Reports wrong endpoints and certificates like every other command.
  await askCluster(cli, { path: "/v1/status" });
  const client = connectClient<{ locks: typeof locks.state }>(cli);
  const api = locks(client, { owner, maxClockDrift: GRACE + CLOCK_DRIFT });
  return {
    locks: api,
    async [Symbol.asyncDispose]() {
      await api.close();
      await client.close();
    },
  };
}
