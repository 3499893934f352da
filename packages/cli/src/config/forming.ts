// Checks `formUntil`, and describes whether it lets empty nodes form a cluster now.

import { isRemoteAddress } from "@quorate/contracts/internal";
import { formingPermission, type Permission } from "@quorate/raft/internal";
import { isLoopback } from "@quorate/server/internal";
import type { Problems } from "./problems.ts";
import type { Config } from "./types.ts";

const descriptions: Readonly<Record<Permission, string>> = {
  granted: "is in force: empty nodes may form a new cluster until then",
  later: "is not in force yet: empty nodes may form a cluster only in the 24 hours before it",
  expired: "has passed: empty nodes form no cluster",
};

export function checkFormUntil(formUntil: string | undefined, problems: Problems): void {
  if (formUntil === undefined) return;
  try {
    // Only the parsing matters here, so any current time will do.
    formingPermission(formUntil, 0);
  } catch {
    problems.add({
      path: "formUntil",
      message: `"${formUntil}" is not a valid time`,
      hint: 'Write a date and a time with a zone, such as "2027-01-15T12:00Z".',
    });
  }
}

/** Returns whether empty nodes may form a cluster now, and a line that explains it, if needed. */
export function describeForming(config: Partial<Config>): {
  readonly mayForm: boolean;
  readonly line: string;
} {
  const { formUntil, ephemeral } = config;
  if (formUntil !== undefined) {
    const permission = formingPermission(formUntil, Date.now());
    const line = `formUntil ${formUntil} ${descriptions[permission]}.\n`;
    return { mayForm: permission === "granted", line };
  }
  if (isBeyondLoopback(config) && ephemeral !== true) {
    const line = "formUntil is not set: beyond loopback, empty nodes form no cluster.\n";
    return { mayForm: false, line };
  }
  return { mayForm: true, line: "" };
}

function isBeyondLoopback({ peers, members = {}, transport }: Partial<Config>): boolean {
  if (typeof peers?.names === "string") return true;
  if (peers !== undefined) return peers.names.some(isRemoteAddress);
  if (transport?.type === "nats" && transport.servers.some(isRemoteAddress)) return true;
  return Object.values(members).some(({ peer, http }) => !isLoopback((peer ?? http).host));
}
