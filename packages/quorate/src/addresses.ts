// Derives the network addresses of a node from the options of `start`.

import { type OwnOptions, splitList } from "./options.ts";

/**
 * Returns the option `listen` for `startNode`.
 *
 * For `startNode`, a port without a host means all interfaces. TCP without a secret is not
 * protected, so this function restricts such a port to loopback.
 */
export function listenOf(options: OwnOptions): string | number | undefined {
  const { listen, peers = [], secret, transport } = options;
  const isPort = /^\d+$/.test(String(listen));
  if (secret !== undefined || transport !== undefined) return isPort ? Number(listen) : listen;
  if (isPort) return `127.0.0.1:${listen}`;
  // A single address in `peers` is the own address. Its port alone would open all interfaces.
  const [only, ...others] = [splitList(peers)].flat();
  return listen ?? (others.length === 0 ? only : undefined);
}

/** Returns all addresses that the node dials or listens at. A node that runs alone has none. */
export function addressesOf(options: OwnOptions): readonly string[] {
  const { peers, members } = options;
  if (peers === undefined && members === undefined) return [];
  const named = Object.values(members ?? {}).map((member) =>
    typeof member === "string" ? member : member?.peer,
  );
  // A member without an address is left out here. `startNode` rejects it.
  const all = [splitList(peers ?? []), named, listenOf(options)].flat();
  return all.filter((each) => typeof each === "string");
}
