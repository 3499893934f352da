// Three real nodes in virtual time, with faults that tests switch on and off. Every run is the
// same.

import type { LogStorage, Transport, TransportEvent, TransportReceiver } from "@quorate/contracts";
import { memoryDisk, memoryLogStorage, memoryNetwork, VirtualClock } from "@quorate/memory";
import { encodeBody } from "@quorate/state/protocol";
import { seededRandom } from "@quorate/testkit/random";
import type { NodeStatus, ServiceEvent } from "../../src/http/index.ts";
import {
  type RunningSample,
  type SampleOptions,
  startSample,
  type StartService,
} from "./sample-service.ts";

type Options = Partial<SampleOptions>;

export const ids = ["n1", "n2", "n3"];
export const epochMs = 1_800_000_000_000;

export class VirtualCluster implements AsyncDisposable {
  /** A subclass can run another service, if that has the command `registers.set` too. */
  readonly startService: StartService = startSample;
  readonly clock = new VirtualClock();
  readonly services = new Map<string, RunningSample>();
  readonly fullDisks = new Set<string>();
  syncMs = 2;
  loses: (message: Parameters<Transport["send"]>[0]) => boolean = () => false;
  readonly #network = memoryNetwork();
  readonly #receivers = new Map<string, TransportReceiver>();
  readonly #random = seededRandom(1);

  /** Returns a cluster that n1 leads. */
  static async start<Cluster extends VirtualCluster>(
    this: new () => Cluster,
    options: Options = {},
  ): Promise<Cluster> {
    const cluster = new this();
    for (const id of ids) await cluster.startEmpty(id, options);
    await cluster.clock.run(1000);
    await cluster.lead("n1");
    return cluster;
  }

  /** Replaces all nodes by a new pair of n1 and n2, which n1 leads. It needs an empty archive. */
  async startPair(options: Options): Promise<void> {
    const members = { n1: { http: "http://n1.test" }, n2: { http: "http://n2.test" } };
    for (const id of ids) await this.kill(id);
    for (const id of Object.keys(members)) {
      await this.startEmpty(id, { members, witness: true, ...options });
    }
    await this.clock.run(1000);
    await this.lead("n1");
  }

  async startEmpty(id: string, options: Options = {}): Promise<void> {
    await this.kill(id);
    const service = await this.startService({
      cluster: "test",
      id,
      members: Object.fromEntries(ids.map((member) => [member, { http: `http://${member}.test` }])),
      storage: this.#storage(id),
      transport: this.#transport(id),
      clock: this.clock,
      wallClock: () => epochMs + this.clock.now(),
      random: this.#random,
      archiveKey: "none",
      access: "open",
      onEvent: () => {},
      ...options,
      raft: { electionTimeoutMs: [150, 300], heartbeatMs: 50, ...options.raft },
    });
    this.services.set(id, service as RunningSample);
  }

  service(id: string): RunningSample {
    const service = this.services.get(id);
    if (service === undefined) {
      throw Object.assign(new TypeError("fetch failed"), { code: "ECONNREFUSED" });
    }
    return service;
  }

  async lead(id: string): Promise<void> {
    const { leaderId = "" } = this.service(id).node.raft.currentStatus();
    if (leaderId !== id) await this.settle(this.service(leaderId).node.raft.transferLeadership(id));
    await this.clock.run(200);
  }

  async kill(id: string): Promise<void> {
    await this.services.get(id)?.node.close({ timeoutMs: 0 });
    await this.services.get(id)?.close();
    this.services.delete(id);
  }

  /** Makes the transport of a node report an event. */
  report(id: string, event: TransportEvent): void {
    this.#receivers.get(id)?.onEvent(event);
  }

  /** Lets time pass until the promise is settled. It must depend on no real IO. */
  async settle<T>(promise: Promise<T>): Promise<T> {
    const progress = { isSettled: false };
    const note = () => void (progress.isSettled = true);
    promise.then(note, note);
    for (let ms = 0; !progress.isSettled && ms < 10_000; ms += 1) await this.clock.run(1);
    return promise;
  }

  write(key = "key", value = "value"): Promise<unknown> {
    return this.settle(this.service("n1").node.call.registers.set({ key, value }));
  }

  /** Changes a register on one node alone, as a defect would. The next write reveals that. */
  async corrupt(id: string, key: string): Promise<void> {
    const { tables, layer } = this.service(id).node.machine;
    const context = layer.queryContext();
    const body = encodeBody({ path: "registers.set", input: { key, value: "wrong" } });
    tables.run(body, { ...context, revision: context.revision + 1 });
    tables.seal();
    tables.confirm();
    await this.write();
    await this.clock.run(200);
  }

  async get(id: string, path: string, headers: Record<string, string> = {}) {
    const response = await this.fetch(`http://${id}.test${path}`, { headers });
    const text = await response.text();
    return { status: response.status, text, json: text.startsWith("{") ? JSON.parse(text) : {} };
  }

  async fetch(url: string, init: RequestInit = {}): Promise<Response> {
    const request = new Request(url, { headers: init.headers ?? {} });
    const response = Promise.resolve(
      this.service(new URL(url).hostname.slice(0, 2)).handle(request),
    );
    return /readyz|members|confirm|leader/.test(url) ? this.settle(response) : response;
  }

  async status(id: string): Promise<NodeStatus> {
    return JSON.parse((await this.get(id, "/v1/status")).text);
  }

  async events(id: string, headers: Record<string, string> = {}): Promise<ServiceEvent[]> {
    return eventsIn((await this.get(id, "/v1/events?follow=false", headers)).text);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const id of ids) await this.kill(id);
  }

  #storage(id: string): LogStorage {
    const storage = memoryLogStorage(memoryDisk());
    const write = storage.write.bind(storage);
    storage.write = async (change) => {
      await write(change);
      await new Promise<void>(
        (resolve) => void this.clock.schedule(this.clock.now() + this.syncMs, resolve),
      );
    };
    return Object.defineProperty(storage, "isDiskLow", { get: () => this.fullDisks.has(id) });
  }

  /** Each message takes 1 ms. Connections report nothing by themselves. */
  #transport(id: string): Transport {
    const transport = this.#network.transport(id);
    return {
      maxMessageBytes: transport.maxMessageBytes,
      start: (receiver) => {
        this.#receivers.set(id, receiver);
        return transport.start({ ...receiver, onEvent: () => {} });
      },
      setPeers: (peers) => transport.setPeers(peers),
      close: () => transport.close(),
      send: (message) => {
        if (!this.loses(message)) {
          this.clock.schedule(this.clock.now() + 1, () => transport.send(message));
        }
      },
    };
  }
}

export function eventsIn(text: string): ServiceEvent[] {
  return Array.from(text.matchAll(/^data: (.*)$/gm), ([, data = ""]) => JSON.parse(data));
}

export const brokerDown = {
  type: "brokerUnreachable",
  broker: "nats://b",
  code: "QUORATE_BROKER_FAILED",
  reason: "unavailable",
  detail: "rejected",
} as const;
export const dropped = {
  type: "messagesDropped",
  peer: "n2",
  lane: "append",
  count: 7,
  reason: "queueFull",
} as const;

export function unreachable(peer: string): TransportEvent {
  return { type: "peerUnreachable", peer, code: "QUORATE_PEER_UNREACHABLE", detail: "timed out" };
}
