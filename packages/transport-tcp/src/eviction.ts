// Chooses the incoming connection to close when `maxConnections` is reached.
//
// A new connection is anonymous until its hello arrives. It may come from a peer, so it needs room.
// Nodes that are not peers may connect too, but must not displace the peers.

import { lanes } from "@quorate/contracts/adapter-kit";
import type { Directory } from "./directory.ts";
import type { Hello } from "./handshake.ts";

/**
 * The number of connections of one peer and lane that are never closed for a new one. There can be
 * several: two processes may use one node id, and a restarted host leaves dead connections behind.
 */
const protectedPerLane = 4;

/**
 * Returns the connection to close, or undefined if all connections are protected.
 *
 * @param connections All incoming connections, the oldest first. `hello` is undefined until the
 * handshake is complete.
 */
export function chooseEviction<Connection extends { readonly hello: Hello | undefined }>(
  connections: readonly Connection[],
  directory: Directory,
): Connection | undefined {
  const anonymous = connections.filter(({ hello }) => hello === undefined);
  // Without this limit, idle anonymous connections could displace every joining node before it
  // sends a message.
  const anonymousShare = Math.max(lanes.length, connections.length / 2);
  if (anonymous.length >= anonymousShare) return anonymous[0];

  const counts = new Map<string, number>();
  for (const connection of connections) {
    if (connection.hello === undefined) continue;
    const { nodeId, lane } = connection.hello;
    if (directory.addressOf(nodeId) === undefined) return connection;
    const key = `${lane} ${nodeId}`;
    const count = (counts.get(key) ?? 0) + 1;
    if (count > protectedPerLane) return connection;
    counts.set(key, count);
  }
  return anonymous[0];
}
