// Requests over TCP and TLS: at most one connection to each endpoint, made when it is needed.

import { Connection, type ConnectionParts } from "./connection.ts";
import type { Link } from "./link.ts";

export function tcpLink(parts: Omit<ConnectionParts, "endpoint" | "onEnd">): Link {
  const connections = new Map<string, Connection>();
  const connectionTo = (endpoint: string): Connection => {
    const connection: Connection = new Connection({
      ...parts,
      endpoint,
      onEnd: () => {
        if (connections.get(endpoint) === connection) connections.delete(endpoint);
      },
    });
    connections.set(endpoint, connection);
    return connection;
  };
  return {
    send: (endpoint, request, receiver) =>
      (connections.get(endpoint) ?? connectionTo(endpoint)).send(request, receiver),
    close() {
      for (const connection of connections.values()) connection.close();
      connections.clear();
    },
  };
}
