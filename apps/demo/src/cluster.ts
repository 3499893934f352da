// The cluster's processes: configuration files, data directories, start, kill, pause, restart, and the end of everything.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { initTls } from "@quorate/cli/tls";
import type { FaultCounts } from "@quorate/memory";
import { NatsServer } from "@quorate/transport-nats/test-server";
import type { NetworkOrder } from "./network.ts";
import { describeExit, NodeProcess, type ServerCommand } from "./node-process.ts";
import { findFreePorts } from "./ports.ts";

/** The settings that the nodes of a cluster share. */
export type ClusterOptions = {
  readonly command: ServerCommand;
  readonly nodes: number;
  readonly transport: string;
  readonly storage: string;
  /** More keys of the configuration file, such as `raft`. */
  readonly config?: Readonly<Record<string, unknown>>;
  /** Called when a process ends by itself. */
  readonly onFailure?: (message: string) => void;
};

/** One member: where it is and which process it is at the moment. */
export type ClusterMember = {
  readonly id: string;
  /** Base address of its HTTP interface. */
  readonly url: string;
  /** Address of its client port, for the binary protocol. */
  readonly clientUrl: string;
  readonly peer: string;
  readonly configFile: string;
  readonly data: string;
};

type Addresses = Record<string, Readonly<Record<"peer" | "http" | "client", string>>>;

const clusterName = "demo";
/** Time for a process to print its `ready` line; a busy machine needs seconds to load the program. */
const readyWithinMs = 60_000;

/** Server processes on loopback ports with data in a temporary directory. */
export class Cluster {
  readonly members: readonly ClusterMember[];
  /** The nats-server of the transport `nats`. */
  readonly broker: NatsServer | undefined;
  readonly #directory = mkdtempSync(join(tmpdir(), "quorate-demo-"));
  readonly #options: ClusterOptions;
  /** All processes that were started, the latest last. */
  readonly #processes: NodeProcess[] = [];
  readonly #expectedExits = new WeakSet<NodeProcess>();
  #network: NetworkOrder | undefined;
  readonly #removeDirectory = (): void =>
    rmSync(this.#directory, { recursive: true, force: true, maxRetries: 3 });

  private constructor(
    options: ClusterOptions,
    addresses: Addresses,
    broker: NatsServer | undefined,
  ) {
    this.#options = options;
    this.broker = broker;
    this.members = Object.entries(addresses).map(([id, { peer, http, client }]) => {
      const data = join(this.#directory, id);
      return {
        id,
        peer,
        url: `http://${http}`,
        clientUrl: `tcp://${client}`,
        configFile: `${data}.json`,
        data,
      };
    });
    process.once("exit", this.#removeDirectory);
  }

  /** Writes the configuration of a new cluster; starts no node, only a broker if the transport needs one. */
  static async create(options: ClusterOptions): Promise<Cluster> {
    const free = (await findFreePorts(options.nodes * 3)).map((port) => `127.0.0.1:${port}`);
    const members: Addresses = {};
    while (free.length > 0) {
      const [peer = "", http = "", client = ""] = free.splice(0, 3);
      members[`n${Object.keys(members).length + 1}`] = { peer, http, client };
    }
    const broker = options.transport === "nats" ? await NatsServer.start() : undefined;
    const cluster = new Cluster(options, members, broker);
    const tls = {
      directory: join(cluster.#directory, "tls"),
      cluster: clusterName,
      validDays: 1,
      renew: false,
    };
    const made =
      options.transport === "tcp+tls" ? await initTls({ ...tls, nodes: cluster.ids }) : undefined;
    for (const { id, configFile, data } of cluster.members) {
      mkdirSync(data, { recursive: true });
      const own = made?.nodes.find((node) => node.id === id);
      const transport = own
        ? { type: "tcp", tls: { ca: made?.ca, cert: own.cert, key: own.key } }
        : { type: options.transport, servers: broker && [broker.url] };
      const config = {
        cluster: clusterName,
        id,
        data,
        members,
        transport,
        storage: { type: options.storage },
      };
      writeFileSync(configFile, JSON.stringify({ ...config, ...options.config }, undefined, 2));
    }
    return cluster;
  }

  get ids(): readonly string[] {
    return this.members.map(({ id }) => id);
  }

  get urls(): readonly string[] {
    return this.members.map(({ url }) => url);
  }

  member(id: string): ClusterMember {
    const member = this.members.find((one) => one.id === id);
    if (member === undefined) throw new Error(`the cluster has no member ${id}`);
    return member;
  }

  /** The latest process of a member; undefined before its first start. */
  process(id: string): NodeProcess | undefined {
    return this.#processes.findLast((node) => node.id === id);
  }

  isRunning(id: string): boolean {
    return this.process(id)?.running === true;
  }

  isPaused(id: string): boolean {
    return this.process(id)?.paused === true;
  }

  /** True if the process runs and is not paused. */
  isAwake(id: string): boolean {
    return this.isRunning(id) && !this.isPaused(id);
  }

  /** Changes keys of a member's configuration; they count from its next start. */
  configure(id: string, changes: Readonly<Record<string, unknown>>): void {
    const { configFile } = this.member(id);
    const config: object = JSON.parse(readFileSync(configFile, "utf8"));
    writeFileSync(configFile, JSON.stringify({ ...config, ...changes }, undefined, 2));
  }

  /** Starts all members and resolves when all are ready. */
  async startAll(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.start(id)));
  }

  /** Starts a member that is not running; resolves when it is ready. */
  async start(id: string): Promise<NodeProcess> {
    const node = this.launch(id);
    const late = Promise.withResolvers<never>();
    const onLate = () =>
      late.reject(
        new Error(`${id} printed no ready line.\n${node.output}\nwaited ${readyWithinMs} ms`),
      );
    const timer = setTimeout(onLate, readyWithinMs);
    await Promise.race([node.ready, late.promise]).finally(() => clearTimeout(timer));
    return node;
  }

  /** Starts a member without waiting for anything. */
  launch(id: string): NodeProcess {
    const node = new NodeProcess(id, this.#options.command, this.member(id).configFile);
    this.#processes.push(node);
    void this.#watch(node);
    if (this.#network !== undefined) void node.tell(this.#network);
    return node;
  }

  async #watch(node: NodeProcess): Promise<void> {
    const status = await node.exited;
    if (this.#expectedExits.has(node)) return;
    this.#options.onFailure?.(
      `${node.id} ended by itself: ${describeExit(status)}\n${node.output}`,
    );
  }

  /** Ends a member's process with SIGKILL, or as given, and resolves when it has ended. */
  async kill(id: string, signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    const node = this.process(id);
    if (node === undefined) return;
    this.#expectedExits.add(node);
    node.kill(signal);
    await node.exited;
  }

  /** Stops a member's process in the middle of whatever it does (SIGSTOP). */
  pause(id: string): void {
    this.process(id)?.pause();
  }

  resume(id: string): void {
    this.process(id)?.resume();
  }

  /**
   * Applies the faults of `order` to the network, also for nodes that start later. Only for nodes of `demoNodeCommand`.
   * Resolves when all running nodes have applied them; then `countOf` is up to date.
   */
  async setNetwork(order: NetworkOrder): Promise<void> {
    this.#network = order;
    const running = this.#processes.filter((node) => node.running);
    // A paused node applies the order when it resumes.
    for (const node of running) if (node.paused) void node.tell(order);
    await Promise.all(running.filter((node) => !node.paused).map((node) => node.tell(order)));
  }

  /** Returns how often a fault has happened in all processes, including ended ones. */
  countOf(fault: keyof FaultCounts): number {
    return this.#processes.reduce((sum, node) => sum + (node.faultCounts?.[fault] ?? 0), 0);
  }

  /** Kills every process and removes the data. Idempotent. */
  async close(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.kill(id)));
    this.#removeDirectory();
    process.off("exit", this.#removeDirectory);
    await this.broker?.close();
  }
}
