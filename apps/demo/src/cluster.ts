// Manages a cluster of node processes on the local host, for the demo and for multi-process tests.
// It writes the nodes' config files, starts, kills and pauses the processes, and removes their
// temporary files afterwards.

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

/** Settings shared by every node in the cluster. */
export type ClusterOptions = {
  readonly command: ServerCommand;
  readonly nodes: number;
  readonly transport: string;
  readonly storage: string;
  /** The peer, HTTP and client ports for each node, in that order. Defaults to any free ports. */
  readonly ports?: readonly number[];
  /**
   * A directory for the nodes' data, which `close` won't delete. Defaults to a temporary directory.
   */
  readonly data?: string;
  /** Extra settings for the config file, such as `raft`. */
  readonly config?: Readonly<Record<string, unknown>>;
  /** Called when a process exits without having been stopped by `kill`. */
  readonly onFailure?: (message: string) => void;
};

/** A node's addresses and file paths, which stay the same across restarts. */
export type ClusterMember = {
  readonly id: string;
  /** The base URL of the node's HTTP API. */
  readonly url: string;
  /** The URL of the node's client port, which speaks the binary protocol. */
  readonly clientUrl: string;
  readonly peer: string;
  readonly configFile: string;
  readonly data: string;
};

type Addresses = Record<string, Readonly<Record<"peer" | "http" | "client", string>>>;

const clusterName = "demo";
/**
 * How long to wait for a process to log `ready`. This is generous because a busy host can take a
 * minute just to load the code.
 */
const readyWithinMs = 180_000;

/** A set of node processes listening on loopback ports. */
export class Cluster {
  readonly members: readonly ClusterMember[];
  /** The NATS server, if the transport is `nats`. */
  readonly broker: NatsServer | undefined;
  readonly #directory = mkdtempSync(join(tmpdir(), "quorate-demo-"));
  readonly #options: ClusterOptions;
  /** Every process that has been started, oldest first, including those that have exited. */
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
   * Writes the config files for a new cluster and starts a broker if the transport needs one.
   * Doesn't start any nodes.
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
    if (member === undefined) throw new Error(`node "${id}" isn't in the cluster`);
    return member;
  }

  /** Returns a node's most recent process, or undefined if it has never been started. */
  process(id: string): NodeProcess | undefined {
    return this.#processes.findLast((node) => node.id === id);
  }

  isRunning(id: string): boolean {
    return this.process(id)?.running === true;
  }

  isPaused(id: string): boolean {
    return this.process(id)?.paused === true;
  }

  /** Returns true if the node's process is running and isn't paused. */
  isAwake(id: string): boolean {
    return this.isRunning(id) && !this.isPaused(id);
  }

  /** Updates a node's config file. The changes take effect the next time the node starts. */
  configure(id: string, changes: Readonly<Record<string, unknown>>): void {
    const { configFile } = this.member(id);
    const config: object = JSON.parse(readFileSync(configFile, "utf8"));
    writeFileSync(configFile, JSON.stringify({ ...config, ...changes }, undefined, 2));
  }

  /** Starts an S3 bucket and returns its URL. Nodes started afterwards use it as their witness. */
  async startWitness(): Promise<string> {
    this.#bucket = await startBucket(join(this.#directory, "buckets"));
    const archive = this.#bucket.url;
    for (const id of this.ids) this.configure(id, { archive, archiveKey: "none", witness: true });
    return archive;
  }

  /** Starts every node and resolves once they're all ready. */
  async startAll(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.start(id)));
  }

  /** Starts a node that isn't running and resolves once it's ready. */
  async start(id: string): Promise<NodeProcess> {
    const node = this.launch(id);
    const timeout = Promise.withResolvers<never>();
    const timer = setTimeout(() => {
      const message = `node "${id}" didn't become ready within ${readyWithinMs} ms.\n${node.output}`;
      timeout.reject(new Error(message));
    }, readyWithinMs);
    try {
      await Promise.race([node.ready, timeout.promise]);
    } finally {
      clearTimeout(timer);
    }
    return node;
  }

  /** Starts a node without waiting for it to become ready. */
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
      `node "${node.id}" exited unexpectedly: ${describeExit(status)}\n${node.output}`,
    );
  }

  /** Sends a signal to a node's process and resolves once the process has exited. */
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
   * Sets the network faults for every node, including nodes that start later. This only works for
   * nodes started with `demoNodeCommand`.
   *
   * Resolves once every running, unpaused node has applied the faults, at which point `countOf` is
   * up to date.
   */
  async setNetwork(order: NetworkOrder): Promise<void> {
    this.#network = order;
    const running = this.#processes.filter((node) => node.running);
    // Don't wait for paused nodes, which will apply the faults when they resume.
    for (const node of running.filter(({ paused }) => paused)) void node.tell(order);
    await Promise.all(running.filter(({ paused }) => !paused).map((node) => node.tell(order)));
  }

  /** Returns how many times a fault has been injected, across both running and exited processes. */
  countOf(fault: keyof FaultCounts): number {
    return this.#processes.reduce((sum, node) => sum + (node.faultCounts?.[fault] ?? 0), 0);
  }

  /** Kills every process and removes the temporary directory. Safe to call more than once. */
  async close(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.kill(id)));
    await this.#bucket?.close();
    this.#removeDirectory();
    process.off("exit", this.#removeDirectory);
    await this.broker?.close();
  }
}
