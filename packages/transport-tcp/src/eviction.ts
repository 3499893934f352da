// Chooses which inbound connection to evict when `maxConnections` is reached.
//
// We have to make room for every new connection, because we can't tell whether it's from a peer
// until its hello arrives. Nodes that aren't peers are also allowed to connect, but they must never
// crowd out the peers.

import { lanes } from "@quorate/contracts/adapter-kit";
import type { Directory } from "./directory.ts";
import type { Hello } from "./handshake.ts";

/**
 * How many connections per peer and lane are protected from eviction. A peer can have more than one
 * if two processes share a node ID, or if a rebooted host has left dead connections behind.
 */
const protectedPerLane = 4;

/**
 * Returns the connection to evict, or undefined if they're all protected.
 *
 * @param connections All inbound connections, oldest first. A connection's `hello` is undefined
 *   until its handshake completes.
 */
export function chooseEviction<Connection extends { readonly hello: Hello | undefined }>(
  connections: readonly Connection[],
  directory: Directory,
): Connection | undefined {
  const anonymous = connections.filter(({ hello }) => hello === undefined);
  // Cap the share of anonymous connections. Otherwise a flood of idle ones could evict every
  // joining node before it had a chance to send a message.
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
