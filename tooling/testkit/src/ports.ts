// Chooses free loopback ports. The demo is published, so it has a search of its own.
import { once } from "node:events";
import { createServer, type Server } from "node:net";

/**
 * The ports lie below the range that operating systems use for outgoing connections. Otherwise a
 * connection could take the port of a node while that node restarts.
 */
const lowestPort = 15_000;
const highestPort = 31_999;
/**
 * The ports that were returned recently, oldest first. They are not returned again, because such a
 * port may be free only until its node has started.
 */
let recentPorts: readonly number[] = [];
const maxRecentPorts = 2000;

/**
 * Returns distinct free ports of 127.0.0.1. The search listens on each port, and releases them all
 * before it resolves.
 */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const held = new Map<number, Server>();
  try {
    for (let tries = 0; held.size < count; tries += 1) {
      if (tries > count * 100) throw new Error("no free loopback port was found");
      const port = lowestPort + Math.floor(Math.random() * (highestPort - lowestPort + 1));
      if (recentPorts.includes(port)) continue;
      const server = await tryListen(port);
      if (server !== undefined) held.set(port, server);
    }
    recentPorts = [...recentPorts, ...held.keys()].slice(-maxRecentPorts);
    return [...held.keys()];
  } finally {
    await Promise.all([...held.values()].map((server) => server[Symbol.asyncDispose]()));
  }
}

async function tryListen(port: number): Promise<Server | undefined> {
  const server = createServer().listen({ port, host: "127.0.0.1", exclusive: true });
  const isFree = await once(server, "listening").catch(() => false);
  return isFree ? server : undefined;
}
