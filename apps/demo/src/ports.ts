// Finds free loopback ports.

import { once } from "node:events";
import { createServer, type Server } from "node:net";

/**
 * Below the range from which systems take the local ports of outgoing connections: a node that is down for a moment must
 * find its port free when it comes back.
 */
const lowestPort = 15_000;
const highestPort = 31_999;
/** The latest results, oldest first. Such a port may be free only because its server has not started yet. */
let recentPorts: readonly number[] = [];
const maxRecentPorts = 2000;

/** Distinct free ports of 127.0.0.1. They are held while the others are looked for and free when this resolves. */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const held = new Map<number, Server>();
  try {
    for (let tries = 0; held.size < count; tries += 1) {
      if (tries > count * 100) throw new Error("no free loopback port was found");
      const port = lowestPort + Math.floor(Math.random() * (highestPort - lowestPort + 1));
      if (recentPorts.includes(port)) continue;
      const server = createServer().listen({ port, host: "127.0.0.1", exclusive: true });
      if (await once(server, "listening").catch(() => false)) held.set(port, server);
    }
    recentPorts = [...recentPorts, ...held.keys()].slice(-maxRecentPorts);
    return [...held.keys()];
  } finally {
    await Promise.all([...held.values()].map((server) => server[Symbol.asyncDispose]()));
  }
}
