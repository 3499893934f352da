// Manages the suite's own TCP sockets, which it uses to reserve ports for nodes and to play the
// remote end of faulty connections.

// oxlint-disable-next-line import/no-nodejs-modules -- only types, so browsers load nothing
import type { Server, Socket } from "node:net";
import { parseHostPort } from "@quorate/contracts/adapter-kit";
import { assertThat, range } from "../harness.ts";

const HOST = "127.0.0.1";
/**
 * Use ports below the ephemeral range. Otherwise an outgoing connection could take a node's port
 * before the node starts or while it's restarting.
 */
const FIRST_PORT = 9000;
const BLOCK_PORTS = 10;
const BLOCKS = 100;

/** Tracks the sockets opened by a single test, so that `close` can clean them all up. */
export class Sockets {
  readonly #servers: Server[] = [];
  readonly #connections = new Set<Socket>();
  #freePorts: number[] = [];

  /**
   * Reserves a block of free ports. The first port in the block is kept open as a lock, which stops
   * suites running in other processes from choosing the same block.
   */
  async reservePorts(): Promise<void> {
    const firstBlock = Math.floor(Math.random() * BLOCKS);
    for (const block of range(firstBlock, firstBlock + BLOCKS - 1)) {
      const lockPort = FIRST_PORT + (block % BLOCKS) * BLOCK_PORTS;
      const lock = await tryListening(lockPort);
      if (lock === undefined) continue;
      this.#servers.push(lock.unref());
      this.#freePorts = range(lockPort + 1, lockPort + BLOCK_PORTS - 1);
      const probes = await Promise.all(this.#freePorts.map(tryListening));
      await Promise.all(probes.filter((probe) => probe !== undefined).map(stopListening));
      if (!probes.includes(undefined)) return;
    }
    throw new Error(
      `The suite couldn't find a block of free ports on ${HOST}, starting from port ${FIRST_PORT}`,
    );
  }

  /** Returns an unused address from the reserved block. */
  newAddress(): string {
    const port = this.#freePorts.shift();
    assertThat(port !== undefined, `each test uses fewer than ${BLOCK_PORTS} addresses`);
    return `${HOST}:${port}`;
  }

  /** Starts a server on an unused address and returns the address. */
  async listen(onConnection: (socket: Socket) => void): Promise<string> {
    const address = this.newAddress();
    const server = await tryListening(portOf(address));
    assertThat(server !== undefined, `the suite can listen on ${address}`);
    server.on("connection", (socket) => onConnection(this.#track(socket)));
    this.#servers.push(server);
    return address;
  }

  connect(address: string): Socket {
    const net = process.getBuiltinModule("node:net");
    return this.#track(net.connect(portOf(address), HOST));
  }

  /**
   * Opens a new connection and sends `bytes`. Resolves once they've been written or the connection
   * has closed.
   */
  send(address: string, bytes: Uint8Array): Promise<void> {
    const socket = this.connect(address).resume();
    return new Promise((resolve) => {
      socket.once("close", () => resolve());
      socket.end(bytes, resolve);
    });
  }

  async close(): Promise<void> {
    for (const socket of this.#connections) socket.destroy();
    await Promise.all(this.#servers.map(stopListening));
  }

  #track(socket: Socket): Socket {
    this.#connections.add(socket);
    socket.on("close", () => this.#connections.delete(socket));
    // Ignore socket errors, since the transport is free to reset the connection.
    socket.on("error", () => {});
    return socket.setNoDelay();
  }
}

/** Counts the connections, listening sockets and timers that are keeping this process alive. */
export function countTcpHandles(): number {
  const kinds = process.getActiveResourcesInfo();
  return kinds.filter((kind) => /^(TCP|TLS|Timeout)/.test(kind)).length;
}

function portOf(address: string): number {
  return parseHostPort(address)?.port ?? 0;
}

/** Starts a server on the port, or returns undefined if the port is already in use. */
function tryListening(port: number): Promise<Server | undefined> {
  const server = process.getBuiltinModule("node:net").createServer();
  return new Promise((resolve) => {
    server.on("error", () => resolve(undefined));
    server.listen(port, HOST, () => resolve(server));
  });
}

function stopListening(server: Server): Promise<unknown> {
  return new Promise((resolve) => {
    server.close(resolve);
  });
}
