// Explains whether `bootstrapUntil` currently allows empty nodes to bootstrap a cluster.

import { isLoopback, isRemoteAddress } from "@quorate/contracts/adapter-kit";
import { bootstrapPermission } from "@quorate/raft/internal";
import type { Config } from "./types.ts";

const descriptions = {
  granted: "is active: empty nodes can bootstrap a new cluster until then",
  later:
    "isn't active yet: empty nodes can only bootstrap a cluster in the 24 hours before that time",
  expired: "has passed: empty nodes won't bootstrap a cluster",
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
    const line = `\`bootstrapUntil\` (${bootstrapUntil}) ${descriptions[permission]}.\n`;
    return { mayBootstrap: permission === "granted", line };
  }
  if (transport.isRemote || isBeyondLoopback(config)) {
    const line =
      "`bootstrapUntil` isn't set: empty nodes won't bootstrap a cluster unless they're all on " +
      "loopback.\n";
    return { mayBootstrap: false, line };
  }
  return { mayBootstrap: true, line: "" };
}

function isBeyondLoopback({ peers, members = {} }: Partial<Config>): boolean {
  if (typeof peers?.names === "string") return true;
  if (peers?.names !== undefined) return peers.names.some(isRemoteAddress);
  return Object.values(members).some(({ peer, http }) => !isLoopback((peer ?? http).host));
}
