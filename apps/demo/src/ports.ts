// Finds free loopback ports.

import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { createServer, type Server } from "node:net";

/**
 * Stay below the operating system's ephemeral port range. Otherwise an outgoing connection could
 * take a node's port while the node is restarting.
 */
const lowestPort = 15_000;
const highestPort = 31_999;
/**
 * A port looks free whenever its node isn't running. To stop any process from handing it out again,
 * we claim it by holding the UDP port with the same number. These are our claims, oldest first.
 */
const claims: Socket[] = [];
const maxClaims = 2000;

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
      if (!(await tryClaim(port))) continue;
      const server = await tryListen(port);
      if (server !== undefined) held.set(port, server);
    }
    return [...held.keys()];
  } finally {
    await Promise.all([...held.values()].map((server) => server[Symbol.asyncDispose]()));
  }
}

/** Returns the peer, HTTP and client ports for each of the three `--serve` nodes. */
export function fixedPorts(firstHttpPort: number): readonly number[] {
  const httpPorts = [firstHttpPort, firstHttpPort + 1, firstHttpPort + 2];
  return httpPorts.flatMap((http) => [http + 200, http, http + 100]);
}

/** Returns the subset of `ports` that this process can't listen on at 127.0.0.1. */
export async function findTakenPorts(ports: readonly number[]): Promise<readonly number[]> {
  const taken: number[] = [];
  for (const port of ports) {
    const server = await tryListen(port);
    if (server === undefined) taken.push(port);
    else await server[Symbol.asyncDispose]();
  }
  return taken;
}

async function tryClaim(port: number): Promise<boolean> {
  const socket = createSocket("udp4").bind({ port, address: "127.0.0.1", exclusive: true });
  const isFree = await once(socket, "listening").catch(() => false);
  if (isFree) claims.push(socket.unref());
  else socket.close();
  if (claims.length > maxClaims) claims.shift()?.close();
  return Boolean(isFree);
}

async function tryListen(port: number): Promise<Server | undefined> {
  const server = createServer().listen({ port, host: "127.0.0.1", exclusive: true });
  const isFree = await once(server, "listening").catch(() => false);
  return isFree ? server : undefined;
}
