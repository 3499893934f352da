// The suite's own TCP sockets: free ports for the nodes, and the other ends of faulty connections.

// oxlint-disable-next-line import/no-nodejs-modules -- only types, so browsers load nothing
import type { Server, Socket } from "node:net";
import { parseHostPort } from "@quorate/contracts/adapter-kit";
import { assertThat, range } from "../harness.ts";

const HOST = "127.0.0.1";
/**
 * The ports lie below those that the system assigns. Otherwise any outgoing connection could take
 * the port of a node before its start, or during its restart.
 */
const FIRST_PORT = 9000;
const BLOCK_PORTS = 10;
const BLOCKS = 100;

/** The sockets of one test. `close` ends all of them. */
export class Sockets {
  readonly #servers: Server[] = [];
  readonly #connections = new Set<Socket>();
  #freePorts: number[] = [];

  /**
   * Finds a block of free ports. Its first port stays occupied, which keeps the suites of other
   * processes out of the block.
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
    throw new Error(`The suite finds no free ports on ${HOST}, from ${FIRST_PORT} on`);
  }

  /** Returns an address at which nothing listens. */
  newAddress(): string {
    const port = this.#freePorts.shift();
    assertThat(port !== undefined, `a test needs fewer than ${BLOCK_PORTS} addresses`);
    return `${HOST}:${port}`;
  }

  /** Listens at a new address, and returns that address. */
  async listen(onConnection: (socket: Socket) => void): Promise<string> {
    const address = this.newAddress();
    const server = await tryListening(portOf(address));
    assertThat(server !== undefined, `the suite can listen at ${address}`);
    server.on("connection", (socket) => onConnection(this.#track(socket)));
    this.#servers.push(server);
    return address;
  }

  connect(address: string): Socket {
    const net = process.getBuiltinModule("node:net");
    return this.#track(net.connect(portOf(address), HOST));
  }

  /** Sends bytes through a new connection. Resolves when they are written or rejected. */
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
    // The transport may end a connection in any way.
    socket.on("error", () => {});
    return socket.setNoDelay();
  }
}

/** Counts the connections, listening ports and timers that keep this process alive. */
export function countTcpHandles(): number {
  const kinds = process.getActiveResourcesInfo();
  return kinds.filter((kind) => /^(TCP|TLS|Timeout)/.test(kind)).length;
}

function portOf(address: string): number {
  return parseHostPort(address)?.port ?? 0;
}

/** Returns undefined if the port is in use. */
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
