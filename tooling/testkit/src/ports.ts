// Finds free loopback ports for tests. The demo has its own implementation, because it's published
// and can't depend on this package.
import { once } from "node:events";
import { connect, createServer, type Server } from "node:net";

/**
 * Stay below the ephemeral port range. Otherwise an outgoing connection could take a node's port
 * while the node is restarting.
 */
const lowestPort = 15_000;
const highestPort = 31_999;
/**
 * Recently returned ports, oldest first. We avoid handing these out again because they may only
 * look free until their node starts listening.
 */
let recentPorts: readonly number[] = [];
const maxRecentPorts = 2000;

/**
 * Returns `count` distinct free ports on 127.0.0.1. Each port is tested by listening on it, and
 * they're all released before the promise resolves.
 */
export async function findFreePorts(count: number): Promise<readonly number[]> {
  const held = new Map<number, Server>();
  try {
    for (let tries = 0; held.size < count; tries += 1) {
      if (tries > count * 100) throw new Error("couldn't find a free loopback port");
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

/** Returns true if a process listens on the port, even if that process is paused. */
export async function isListening(port: number): Promise<boolean> {
  const socket = connect({ host: "127.0.0.1", port });
  try {
    await once(socket, "connect");
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
