// Connects the commands for locks and jobs to the cluster.

import { hostname } from "node:os";
import { type Locks, locks } from "@quorate/locks";
import type { Cli } from "../program/cli.ts";
import { connectClient } from "../cluster/client.ts";
import { askCluster } from "../cluster/requests.ts";

/**
 * The time between SIGTERM and SIGKILL after a lock is lost, as a share of its time to live. The
 * client counts this time as clock drift, so it reports the loss that much earlier.
 */
export const STOP_SHARE = 0.15;
const CLOCK_DRIFT = 0.1;

type Session = AsyncDisposable & { readonly locks: Locks };

/** Connects a client. Disposing of the result leaves all queues and releases all locks. */
export async function openLocks(
  cli: Cli,
  { owner = `${hostname()}:${process.pid}` }: { readonly owner?: string } = {},
): Promise<Session> {
  // This request reports wrong endpoints and certificates in the same way as other commands do.
  const { members } = await askCluster(cli, { path: "/v1/status" });
  if (Array.isArray(members)) cli.learnNames(members);
  const client = connectClient<{ locks: typeof locks.state }>(cli);
  const api = locks(client, { owner, maxClockDrift: STOP_SHARE + CLOCK_DRIFT });
  return {
    locks: api,
    async [Symbol.asyncDispose]() {
      await api.close();
      await client.close();
    },
  };
}
