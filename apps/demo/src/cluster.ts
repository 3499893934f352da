// A cluster of node processes on this machine. It writes their configuration files, starts, kills
// and pauses them, and removes their temporary files at the end. The demo and the tests with real
// processes both use it.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { initTls } from "@quorate/cli/tls/internal";
import type { FaultCounts } from "@quorate/memory";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { type Bucket, startBucket } from "./bucket.ts";
import type { NetworkOrder } from "./network.ts";
import { describeExit, NodeProcess, type ServerCommand } from "./node-process.ts";
import { findFreePorts } from "./ports.ts";

/** The settings that the nodes of a cluster share. */
export type ClusterOptions = {
  readonly command: ServerCommand;
  readonly nodes: number;
  readonly transport: string;
  readonly storage: string;
  /** The peer, HTTP and client port of each node in turn. Default: any free ports. */
  readonly ports?: readonly number[];
  /** A folder for the nodes' data, which `close` keeps. Default: a temporary directory. */
  readonly data?: string;
  /** More keys of the configuration file, such as `raft`. */
  readonly config?: Readonly<Record<string, unknown>>;
  /** Called when a process exits without a call of `kill`. */
  readonly onFailure?: (message: string) => void;
};

/** The addresses and files of a node. They stay the same across restarts. */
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
/**
 * The time that a process gets to print its `ready` line. A busy machine needs a minute just to
 * load the program.
 */
const readyWithinMs = 180_000;

/** Node processes on loopback ports. */
export class Cluster {
  readonly members: readonly ClusterMember[];
  /** The NATS server, if the transport is `nats`. */
  readonly broker: NatsServer | undefined;
  readonly #directory = mkdtempSync(join(tmpdir(), "quorate-demo-"));
  readonly #options: ClusterOptions;
  /** All processes that were started, the latest last. */
  readonly #processes: NodeProcess[] = [];
  readonly #expectedExits = new WeakSet<NodeProcess>();
  #bucket: Bucket | undefined;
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
      const data = join(options.data ?? this.#directory, id);
      return {
        id,
        peer,
        url: `http://${http}`,
        clientUrl: `tcp://${client}`,
        configFile: join(this.#directory, `${id}.json`),
        data,
      };
    });
    process.once("exit", this.#removeDirectory);
  }

  /**
   * Writes the configuration of a new cluster, and starts a broker if the transport needs one.
   * Starts no node.
   */
  static async create(options: ClusterOptions): Promise<Cluster> {
    const ports = options.ports ?? (await findFreePorts(options.nodes * 3));
    const free = ports.map((port) => `127.0.0.1:${port}`);
    const members: Addresses = {};
    while (free.length > 0) {
      const [peer = "", http = "", client = ""] = free.splice(0, 3);
      members[`n${Object.keys(members).length + 1}`] = { peer, http, client };
    }
    const broker = options.transport === "nats" ? await NatsServer.start() : undefined;
    const cluster = new Cluster(options, members, broker);
    const certificates =
      options.transport === "tcp+tls" ? await cluster.#createCertificates() : undefined;
    for (const { id, configFile, data } of cluster.members) {
      mkdirSync(data, { recursive: true });
      const own = certificates?.nodes.find((node) => node.id === id);
      const transport = own
        ? { type: "tcp", tls: { ca: certificates?.ca, cert: own.cert, key: own.key } }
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

  #createCertificates() {
    const directory = join(this.#directory, "tls");
    const nodes = this.ids;
    return initTls({ directory, cluster: clusterName, nodes, validDays: 1, renew: false });
  }

  get ids(): readonly string[] {
    return this.members.map(({ id }) => id);
  }

  get urls(): readonly string[] {
    return this.members.map(({ url }) => url);
  }

  member(id: string): ClusterMember {
    const member = this.members.find((each) => each.id === id);
    if (member === undefined) throw new Error(`the cluster has no node ${id}`);
    return member;
  }

  /** Returns the latest process of a node, or undefined before its first start. */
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

  /** Changes keys in a node's configuration file. The changes take effect at its next start. */
  configure(id: string, changes: Readonly<Record<string, unknown>>): void {
    const { configFile } = this.member(id);
    const config: object = JSON.parse(readFileSync(configFile, "utf8"));
    writeFileSync(configFile, JSON.stringify({ ...config, ...changes }, undefined, 2));
  }

  /** Starts a bucket, makes it the witness of the nodes that start later, and returns its URL. */
  async startWitness(): Promise<string> {
    this.#bucket = await startBucket(join(this.#directory, "buckets"));
    const archive = this.#bucket.url;
    for (const id of this.ids) this.configure(id, { archive, witness: true });
    return archive;
  }

  /** Starts all nodes and resolves when all are ready. */
  async startAll(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.start(id)));
  }

  /** Starts a node that is not running, and resolves when it is ready. */
  async start(id: string): Promise<NodeProcess> {
    const node = this.launch(id);
    const timeout = Promise.withResolvers<never>();
    const timer = setTimeout(() => {
      const message = `${id} printed no ready line within ${readyWithinMs} ms.\n${node.output}`;
      timeout.reject(new Error(message));
    }, readyWithinMs);
    try {
      await Promise.race([node.ready, timeout.promise]);
    } finally {
      clearTimeout(timer);
    }
    return node;
  }

  /** Starts a node, and returns without waiting until it is ready. */
  launch(id: string): NodeProcess {
    const { configFile } = this.member(id);
    const node = new NodeProcess(id, this.#options.command, configFile, this.#bucket?.variables);
    this.#processes.push(node);
    void this.#watch(node);
    if (this.#network !== undefined) void node.tell(this.#network);
    return node;
  }

  async #watch(node: NodeProcess): Promise<void> {
    const status = await node.exited;
    if (this.#expectedExits.has(node)) return;
    this.#options.onFailure?.(
      `${node.id} exited unexpectedly: ${describeExit(status)}\n${node.output}`,
    );
  }

  /** Sends a signal to a node's process, and resolves when the process has exited. */
  async kill(id: string, signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    const node = this.process(id);
    if (node === undefined) return;
    this.#expectedExits.add(node);
    node.kill(signal);
    await node.exited;
  }

  /** Freezes a node's process with SIGSTOP. */
  pause(id: string): void {
    this.process(id)?.pause();
  }

  resume(id: string): void {
    this.process(id)?.resume();
  }

  /**
   * Sets the faults of the network, including for nodes that start later. Only nodes that run
   * `demoNodeCommand` support this.
   *
   * Resolves when every running node that is not paused has applied the faults. At that point,
   * `countOf` is up to date.
   */
  async setNetwork(order: NetworkOrder): Promise<void> {
    this.#network = order;
    const running = this.#processes.filter((node) => node.running);
    // A paused node applies the order when it resumes.
    for (const node of running.filter(({ paused }) => paused)) void node.tell(order);
    await Promise.all(running.filter(({ paused }) => !paused).map((node) => node.tell(order)));
  }

  /** Returns how often a fault was injected, summed over running and exited processes. */
  countOf(fault: keyof FaultCounts): number {
    return this.#processes.reduce((sum, node) => sum + (node.faultCounts?.[fault] ?? 0), 0);
  }

  /** Kills every process and removes the temporary directory. Idempotent. */
  async close(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.kill(id)));
    await this.#bucket?.close();
    this.#removeDirectory();
    process.off("exit", this.#removeDirectory);
    await this.broker?.close();
  }
}
