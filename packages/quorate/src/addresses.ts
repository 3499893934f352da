// Works out a node's network addresses from the options passed to `start`.

import { usesDefaultTcp } from "./adapters.ts";
import { type OwnOptions, splitList } from "./options.ts";

/**
 * Returns the `listen` option to pass to `startNode`.
 *
 * `startNode` binds a bare port number to all interfaces. TCP without a secret is unauthenticated
 * and unencrypted, so in that case we bind to loopback instead.
 */
export function listenOf(options: OwnOptions): string | number | undefined {
  const { listen, peers = [], secret } = options;
  const isPort = /^\d+$/.test(String(listen));
  if (secret !== undefined || !usesDefaultTcp(options)) {
    return isPort ? Number(listen) : listen;
  }
  if (isPort) return `127.0.0.1:${listen}`;
  // If `peers` has only one address, it must be this node's. Use the full address, because the port
  // alone would bind to all interfaces.
  const [only, ...others] = [splitList(peers)].flat();
  return listen ?? (others.length === 0 ? only : undefined);
}

/**
 * Returns every address that the node dials or listens on. The list is empty for a standalone node.
 */
export function addressesOf(options: OwnOptions): readonly string[] {
  const { peers, members } = options;
  if (peers === undefined && members === undefined) return [];
  const named = Object.values(members ?? {}).map((member) =>
    typeof member === "string" ? member : member?.peer,
  );
  // Skip members that don't have an address, since `startNode` will reject them anyway.
  const all = [splitList(peers ?? []), named, listenOf(options)].flat();
  return all.filter((each) => typeof each === "string");
}
