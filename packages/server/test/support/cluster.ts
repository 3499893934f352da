// Three members with a replicated state and their client ports and HTTP handlers, in one process
// and in virtual time.

import {
  type ByteChannelEvents,
  connect,
  type ConnectOptions,
  type StateClient,
} from "@quorate/client";
import { locks } from "@quorate/locks";
import {
  memoryDisk,
  memoryLogStorage,
  memoryNetwork,
  memorySnapshotStore,
  VirtualClock,
} from "@quorate/memory";
import { restoreCommand, startNode, type StateNode } from "@quorate/node";
import { readClusterData, writeNewCluster } from "@quorate/raft";
import { defineState, rejection, type StateLimits, table } from "@quorate/state";
import { seededRandom } from "@quorate/testkit/random";
import { Hono } from "hono";
import { ClientPort } from "../../src/client-port/client-port.ts";
import { AccessControl, type Caller } from "../../src/access/access-control.ts";
import { tokenOf } from "../../src/http/middleware/authentication.ts";
import { RequestWrites } from "../../src/http/request-writes.ts";
import { handleClientRequest } from "../../src/http/routes/client.ts";
import { type ClientLimits, defaultClientLimits } from "../../src/client-port/limits.ts";
import { RequestHandler } from "../../src/node/request-handler.ts";
import { WatchStreams } from "../../src/http/streams/watch-streams.ts";
import { type End, pipe } from "./pipe.ts";

const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    add({ counters: own }, { name, by }: { name: string; by: number }) {
      const value = (own.get(name) ?? 0) + by;
      if (value < 0) return rejection("NEGATIVE", { name });
      own.set(name, value);
      return value;
    },
    fail(_tables, secret: string): never {
      throw new Error(secret);
    },
    reset: ({ counters: own }, name: string) => void own.delete(name),
  },
  adminCommands: ["reset"],
  queries: {
    get: ({ counters: own }, name: string) => own.get(name),
    all: ({ counters: own }) => Object.fromEntries(own.entries()),
  },
});
export const shop = { counters };
export type Shop = typeof shop;

/** A call of `counters.add`. */
export const hit = { name: "hits", by: 1 };

/** Returns inputs of `counters.add` whose names have 4,000 bytes each. */
export function longNames(count: number): (typeof hit)[] {
  return Array.from({ length: count }, (_, at) => ({ name: String(at).padEnd(4000, "x"), by: 1 }));
}

const state = { ...shop, locks: locks.state };
/** A client of the test cluster. */
export type Client = StateClient<typeof state>;

type AccessParts = ConstructorParameters<typeof AccessControl>[0];
type Disk = ReturnType<typeof memoryDisk>;
type Member = {
  readonly node: StateNode<typeof state>;
  readonly disk: Disk;
  readonly port: ClientPort;
  readonly handle: (request: Request) => Promise<Response>;
};
type Connection = {
  readonly member: string;
  readonly client: End;
  readonly server: End;
  readonly cut: (reason: string) => void;
};

/** How clients reach the members. */
export type Wire = "tcp" | "http";

/** Connection event handlers that ignore every event. */
export const deaf: ByteChannelEvents = { onData() {}, onDrain() {}, onClose() {} };

export class Cluster {
  readonly clock = new VirtualClock({ idleTurns: 12 });
  readonly members = new Map<string, Member>();
  /** All connections of clients. */
  readonly connections: Connection[] = [];
  readonly clients: Client[] = [];
  /** Runs the retries of commands and queries. Undefined stands for an interruption. */
  timeLimit = <T>(run: () => T): T | undefined => run();
  /** Maps the host that a client dials to a member, or to undefined if its packets are dropped. */
  route = (host: string): string | undefined => host;
  #network = memoryNetwork();
  /** The members that receive requests and never respond. */
  readonly #hanging = new Set<string>();
  readonly #ids = ["a", "b", "c"];
  readonly #random = seededRandom(1);
  #stateLimits: Partial<StateLimits> = {};
  #access: AccessParts = {};

  static async start(
    limits: Partial<ClientLimits> = {},
    stateLimits: Partial<StateLimits> = {},
    access: AccessParts = {},
  ): Promise<Cluster> {
    const cluster = new Cluster();
    cluster.#stateLimits = stateLimits;
    cluster.#access = access;
    for (const id of cluster.#ids) await cluster.#add(id, { limits });
    for (const { node } of cluster.members.values()) await cluster.clock.settle(node.ready());
    return cluster;
  }

  get leader(): string {
    const leads = ([, { node }]: [string, Member]) => node.raft.currentStatus().role === "leader";
    return [...this.members].find(leads)?.[0] ?? "none";
  }

  get followers(): readonly string[] {
    return this.#ids.filter((id) => id !== this.leader);
  }

  member(id: string): Member {
    const member = this.members.get(id);
    if (member === undefined) throw new Error(`no member ${id}`);
    return member;
  }

  /** A client with these members as endpoints, in this order. */
  connect(
    wire: Wire,
    ids: readonly string[] = this.#ids,
    options: Partial<ConnectOptions> = {},
  ): Client {
    const client = connect<typeof state>({
      endpoints: ids.map((id) => `${wire}://${id}:1`),
      clock: this.clock,
      random: this.#random,
      dial: (endpoint, events) => this.#dial(this.route(new URL(endpoint).hostname), events),
      fetch: (url, init) => this.#fetch(this.route(new URL(url).hostname), new Request(url, init)),
      ...options,
    });
    this.clients.push(client);
    return client;
  }

  /** Ends a member with all its connections. */
  async kill(id: string): Promise<void> {
    this.#hanging.add(id);
    for (const connection of this.connections) {
      if (connection.member === id) connection.cut("the process has ended");
    }
    await this.member(id).node.close({ timeoutMs: 0 });
  }

  /**
   * From now on a member responds to neither clients nor members, and closes no connection: its
   * process is suspended.
   */
  suspend(id: string): void {
    this.#hanging.add(id);
    this.isolate(id);
  }

  /** Cuts a member off from the other members. It still serves clients. */
  isolate(id: string): void {
    for (const other of this.#ids) {
      this.#network.cut({ from: id, to: other });
      this.#network.cut({ from: other, to: id });
    }
  }

  /** Drops the messages that a member sends to the others. It still hears from them. */
  mute(id: string): void {
    for (const other of this.#ids) this.#network.cut({ from: id, to: other });
  }

  /** Returns a copy of a member's disk. */
  backUp(id: string): Disk {
    return structuredClone(this.member(id).disk);
  }

  /** Ends all members, and starts a cluster of the same name on empty disks at their addresses. */
  async replace(): Promise<void> {
    for (const id of this.#ids) await this.kill(id);
    this.#network = memoryNetwork();
    for (const id of this.#ids) await this.#add(id, {});
    for (const { node } of this.members.values()) await this.settle(node.ready());
  }

  /** Ends all members, and restores a cluster of the same name, whose only member is `a`. */
  async restore(backup: Disk): Promise<void> {
    for (const id of this.#ids) await this.kill(id);
    const disk = memoryDisk();
    const beginning = await readClusterData(storesOf(structuredClone(backup)));
    await writeNewCluster(
      beginning,
      { cluster: "counting", id: "a", commands: [restoreCommand()] },
      storesOf(disk),
    );
    this.#network = memoryNetwork();
    await this.#add("a", { disk, ids: ["a"] });
    await this.settle(this.member("a").node.ready());
  }

  /**
   * Restarts a member on the given disk, or on an empty disk. It cannot reach the other members.
   */
  async restartAlone(id: string, disk = memoryDisk()): Promise<void> {
    await this.kill(id);
    this.suspend(id);
    await this.#add(id, { disk });
    // The clients notice that their connections have ended.
    await this.clock.run(1);
  }

  /** Ends the partitions of `suspend` and `restartAlone`. */
  heal(): void {
    this.#network.heal();
  }

  settle<T>(promise: Promise<T>): Promise<T> {
    return this.clock.settle(promise);
  }

  async close(): Promise<void> {
    for (const client of this.clients) await client.close();
    for (const { port } of this.members.values()) await this.settle(port.close(0));
    for (const { node } of this.members.values()) await node.close({ timeoutMs: 0 });
  }

  async #add(
    id: string,
    start: { limits?: Partial<ClientLimits>; disk?: Disk; ids?: readonly string[] },
  ): Promise<void> {
    const { clock } = this;
    const { limits, disk = memoryDisk(), ids = this.#ids } = start;
    const { storage, snapshots: store } = storesOf(disk);
    const node = await startNode({
      cluster: "counting",
      id,
      members: Object.fromEntries(ids.map((member) => [member, member])),
      state,
      stateLimits: this.#stateLimits,
      storage,
      snapshots: { store },
      transport: this.#network.transport(id),
      onEvent: () => {},
      host: { timeLimit: (run) => this.timeLimit(run) },
      clock,
      wallClock: () => 1_700_000_000_000 + clock.now(),
      random: this.#random,
    });
    const addressOf = (member: string) => `${member}:1`;
    const access = new AccessControl({ state, ...this.#access, clock });
    const port = new ClientPort({
      node,
      clock,
      limits: { ...defaultClientLimits, ...limits },
      access,
      addressOf,
    });
    const handler = new RequestHandler(node, addressOf, { clock, onDefect: () => {} });
    const streams = new WatchStreams(handler, clock);
    const app = new Hono().all("*", (c) => {
      const caller = access.identify(tokenOf(c.req.raw), {}, c.req.raw.headers) as Caller;
      return handleClientRequest(c, { caller, writes: new RequestWrites(), handler, streams });
    });
    app.onError((error) => {
      throw error;
    });
    const handle = async (request: Request) => app.fetch(request);
    this.members.set(id, { node, disk, port, handle });
    this.#hanging.delete(id);
    // Connections that were opened meanwhile lead to the old process.
    for (const connection of this.connections) {
      if (connection.member === id) connection.cut("the process has ended");
    }
  }

  #dial(id: string | undefined, events: ByteChannelEvents & { onOpen(): void }) {
    if (id === undefined) return pipe({ near: () => events, far: () => deaf }).near.channel;
    let server: ByteChannelEvents | undefined;
    const connected = pipe({
      near: () => events,
      far: () => ({
        onData: (bytes) => void (this.#hanging.has(id) || server?.onData(bytes)),
        onDrain: () => server?.onDrain(),
        onClose: (reason) => server?.onClose(reason),
      }),
    });
    this.connections.push({
      member: id,
      client: connected.near,
      server: connected.far,
      cut: connected.cut,
    });
    setImmediate(() => {
      server = this.member(id).port.accept(connected.far.channel);
      events.onOpen();
    });
    return connected.near.channel;
  }

  #fetch(id: string | undefined, request: Request): Promise<Response> {
    if (id !== undefined && !this.#hanging.has(id)) return this.member(id).handle(request);
    return new Promise((_, reject) => {
      request.signal.addEventListener("abort", () => reject(request.signal.reason));
    });
  }
}

function storesOf(disk: Disk) {
  return { storage: memoryLogStorage(disk), snapshots: memorySnapshotStore(disk) };
}
