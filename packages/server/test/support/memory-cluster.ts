// A cluster of real nodes in one process. Disks and network are in memory, and HTTP requests reach
// the nodes without sockets.

import type { LogStorage, Transport } from "@quorate/contracts";
import { memoryDisk, memoryLogStorage, memoryNetwork, memorySnapshotStore } from "@quorate/memory";
import type { NodeEvent, RaftTuning, ServerEvent } from "@quorate/raft";
import { eventually } from "@quorate/testkit/eventually";
import { type Reply, replyOf, type RequestOptions } from "./fake-service.ts";
import { type AnyService, startSample, type StartService } from "./sample-service.ts";

/** A cluster of the service whose nodes can be stopped and started again. */
export class MemoryCluster implements AsyncDisposable {
  /** The initial voters, and the nodes that were added later. */
  readonly ids: string[];
  /** A subclass can run another service. */
  readonly startService: StartService = startSample;
  readonly defects: unknown[] = [];
  readonly network = memoryNetwork();
  /** The option `bootstrapUntil` of the nodes that start from now on. */
  bootstrapUntil: string | undefined;
  /** Whether the nodes that start from now on know the HTTP addresses of the members. */
  listsHttp = true;
  readonly #initialVoters: readonly string[];
  readonly #disks: Map<string, ReturnType<typeof memoryDisk>>;
  readonly #running = new Map<string, AnyService>();
  readonly #raft: RaftTuning;
  readonly #transportOf: (id: string) => Transport;

  constructor(size: number, raft: RaftTuning = {}, transportOf?: (id: string) => Transport) {
    this.#raft = raft;
    this.#transportOf = transportOf ?? ((id) => this.network.transport(id));
    this.ids = Array.from({ length: size }, (_, i) => `n${i + 1}`);
    this.#initialVoters = [...this.ids];
    this.#disks = new Map(this.ids.map((id) => [id, memoryDisk()]));
  }

  static async start(
    size: number,
    raft: RaftTuning = {},
    transportOf?: (id: string) => Transport,
  ): Promise<MemoryCluster> {
    const cluster = new this(size, raft, transportOf);
    await Promise.all(cluster.ids.map((id) => cluster.startNode(id)));
    return cluster;
  }

  /** `decorate` may wrap the storage of the node. */
  async startNode(
    id: string,
    decorate: (storage: LogStorage) => LogStorage = (storage) => storage,
  ): Promise<void> {
    const disk = this.#disks.get(id);
    if (disk === undefined) throw new Error(`${id} is not a member`);
    const isAdded = !this.#initialVoters.includes(id);
    const service = await this.startService({
      cluster: "test",
      id,
      members: Object.fromEntries(
        // A node that is added lists other addresses than those in the log.
        [...this.#initialVoters, id].map((member) => [
          member,
          {
            ...(this.listsHttp && {
              http: `http://${member}.${isAdded && member !== id ? "told" : "test"}`,
            }),
            client: `${member}.test:1`,
          },
        ]),
      ),
      // The HTTP addresses are not on loopback, so nodes on a real transport need the option.
      bootstrapUntil: this.bootstrapUntil ?? new Date(Date.now() + 3_600_000).toISOString(),
      storage: decorate(memoryLogStorage(disk)),
      snapshots: { store: memorySnapshotStore(disk), retainEntries: 0 },
      transport: this.#transportOf(id),
      raft: this.#raft,
      access: "open",
      onDefect: (error) => this.defects.push(error),
    });
    this.#running.set(id, service);
  }

  /** Starts a node that is to be added. */
  async startNewNode(id: string): Promise<void> {
    this.ids.push(id);
    this.#disks.set(id, memoryDisk());
    await this.startNode(id);
  }

  /** Restarts a node with an empty disk. */
  async wipeNode(id: string): Promise<void> {
    await this.stopNode(id);
    this.#disks.set(id, memoryDisk());
    await this.startNode(id);
  }

  /** Returns the events that the server of a running node has recorded. */
  serverEventsOf(id: string): readonly ServerEvent[] {
    const types = ["joining", "joined", "removed"] as const;
    const { history } = this.#service(id).node.monitor;
    return history.after().flatMap((event) => {
      const type = types.find((each) => each === event.type);
      return type !== undefined && "detail" in event ? [{ type, detail: event.detail }] : [];
    });
  }

  eventsOf(id: string): AsyncIterable<NodeEvent> {
    return this.#service(id).node.raft.events();
  }

  drainNode(id: string): Promise<void> {
    return this.#service(id).drain();
  }

  #service(id: string): AnyService {
    const service = this.#running.get(id);
    if (service === undefined) throw new Error(`${id} is not running`);
    return service;
  }

  /** Ends a node without a transfer of its leadership. */
  async stopNode(id: string): Promise<void> {
    const service = this.#running.get(id);
    await service?.node.close({ timeoutMs: 0 });
    await service?.close();
    this.#running.delete(id);
  }

  /** Sends a request to one node. */
  async request(
    id: string,
    method: string,
    path: string,
    options: RequestOptions = {},
  ): Promise<Reply> {
    const { body, headers = {} } = options;
    const text = typeof body === "object" ? JSON.stringify(body) : body;
    return this.fetch(`http://${id}.test${path}`, {
      method,
      headers: {
        ...(text === undefined ? {} : { "content-type": "application/json" }),
        ...headers,
      },
      ...(text === undefined ? {} : { body: text }),
    }).then(replyOf);
  }

  /** Like the global function, but the hosts are this cluster's nodes. */
  async fetch(url: string, init: RequestInit): Promise<Response> {
    const service = this.#running.get(new URL(url).hostname.split(".")[0] ?? "");
    if (service === undefined) {
      throw Object.assign(new TypeError("fetch failed"), { code: "ECONNREFUSED" });
    }
    return service.handle(new Request(url, init));
  }

  /** The running node that leads, once there is one that has committed in its term. */
  leader(): Promise<string> {
    return eventually("a leader", async () => {
      for (const id of this.#running.keys()) {
        const read = await this.request(id, "GET", "/v1/cluster/members", {
          headers: { prefer: "redirect" },
        });
        if (read.status === 200) return id;
      }
      return undefined;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#running.keys()].map((id) => this.stopNode(id)));
  }
}
