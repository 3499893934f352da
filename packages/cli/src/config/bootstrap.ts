// Explains whether `bootstrapUntil` currently allows empty nodes to bootstrap a cluster.

import { isLoopback, isRemoteAddress } from "@quorate/contracts/adapter-kit";
import { bootstrapPermission } from "@quorate/raft/internal";
import type { Config } from "./types.ts";

const descriptions = {
  granted: "is in force: empty nodes may bootstrap a new cluster until then",
  later: "is not in force yet: empty nodes may bootstrap a cluster only in the 24 hours before it",
  expired: "has passed: empty nodes bootstrap no cluster",
};

/**
 * Returns whether empty nodes can bootstrap a cluster right now, with a line of explanation if one
 * is needed.
 */
export function describeBootstrap(
  config: Partial<Config>,
  transport: { readonly isRemote: boolean },
): {
  readonly mayBootstrap: boolean;
  readonly line: string;
} {
  const { bootstrapUntil } = config;
  if (bootstrapUntil !== undefined) {
    const permission = bootstrapPermission(bootstrapUntil, Date.now());
    const line = `bootstrapUntil ${bootstrapUntil} ${descriptions[permission]}.\n`;
    return { mayBootstrap: permission === "granted", line };
  }
  if (transport.isRemote || isBeyondLoopback(config)) {
    const line = "bootstrapUntil is not set: beyond loopback, empty nodes bootstrap no cluster.\n";
    return { mayBootstrap: false, line };
  }
  return { mayBootstrap: true, line: "" };
}

function isBeyondLoopback({ peers, members = {} }: Partial<Config>): boolean {
  if (typeof peers?.names === "string") return true;
  if (peers?.names !== undefined) return peers.names.some(isRemoteAddress);
  return Object.values(members).some(({ peer, http }) => !isLoopback((peer ?? http).host));
}
