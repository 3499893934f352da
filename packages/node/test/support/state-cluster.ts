// A cluster of counters in virtual time: members that can be started, stopped and updated.

import { type Clock, type Message, systemClock, type Transport } from "@quorate/contracts";
import {
  type MemoryDisk,
  memoryDisk,
  memoryLogStorage,
  memoryNetwork,
  VirtualClock,
} from "@quorate/memory";
import type { NodeEvent } from "@quorate/raft";
import { ListedConditions } from "@quorate/raft/fixtures";
import { defineState, rejection, type State, table } from "@quorate/state";
import { resolveLimits } from "@quorate/state/internal";
import { seededRandom } from "@quorate/testkit/random";
import { startNode, type StartNodeOptions, type StateNode } from "../../src/index.ts";
import { ReplicatedState } from "../../src/state/replicated-state.ts";

export const counters = defineState({
  tables: { counters: table<number>("counters") },
  commands: {
    add({ counters }, { name, by }: { name: string; by: number }) {
      const value = (counters.get(name) ?? 0) + by;
      if (value < 0) return rejection("NEGATIVE", { name });
      counters.set(name, value);
      return value;
    },
  },
  queries: { get: ({ counters }, name: string) => counters.get(name) },
});

export type Node = StateNode<{ readonly counters: typeof counters }>;

export const members = ["a", "b", "c"];
export const hit = { name: "hits", by: 1 };

/** Returns a state without a node. */
export function newState(state: State, clock: Clock = systemClock): ReplicatedState {
  return new ReplicatedState(state, {
    limits: resolveLimits(),
    clock,
    wallClock: Date.now,
    random: Math.random,
    timeLimit: (run) => run(),
    onCommandFailed: () => {},
    onCondition: () => {},
  });
}

type Problem = {
  readonly id: string;
  readonly event: Extract<NodeEvent, { type: "failed" | "condition" | "incident" }>;
  readonly leader: string;
};

export class Cluster {
  readonly clock = new VirtualClock();
  readonly network = memoryNetwork();
  readonly nodes = new Map<string, Node>();
  /** While true, the responses to calls of other members get lost. */
  losesResponses = false;
  isLost = (_message: Message): boolean => false;
  onSend = (_message: Message): void => {};
  /** The events of all nodes that report a problem, and which node led at that moment. */
  readonly problems: Problem[] = [];
  readonly #disks = new Map<string, MemoryDisk>();
  readonly #random = seededRandom(1);

  async start(
    id: string,
    definition: typeof counters = counters,
    options: Partial<StartNodeOptions<{ readonly counters: typeof counters }>> = {},
  ): Promise<Node> {
    const node = await this.startWith(id, { counters: definition }, options);
    this.nodes.set(id, node);
    return node;
  }

  /** Starts a member with any state. It is not listed in `nodes`. */
  async startWith<S extends State>(
    id: string,
    state: S,
    options: Partial<StartNodeOptions<S>> = {},
  ): Promise<StateNode<S>> {
    const listed = new ListedConditions();
    const node = await startNode({
      cluster: "counting",
      id,
      members: Object.fromEntries(members.map((member) => [member, member])),
      state,
      storage: memoryLogStorage(this.#disk(id)),
      transport: this.#transport(id),
      onEvent: (event) => {
        listed.check(event);
        if (event.type === "failed" || event.type === "condition" || event.type === "incident") {
          this.problems.push({ id, event, leader: this.leader });
        }
      },
      // Time stands still while a test awaits `close()`, which stands for a crash there.
      closeTimeoutMs: 0,
      archiveKey: "none",
      clock: this.clock,
      wallClock: () => 1_700_000_000_000 + this.clock.now(),
      random: this.#random,
      ...options,
    });
    listed.node = node;
    return node;
  }

  /** Replaces the disk of a member that does not run by an empty one. */
  loseDisk(id: string): void {
    this.#disks.delete(id);
  }

  /** The codes of nodes that have stopped, in the order in which they did. */
  get failures(): readonly string[] {
    return this.problems.flatMap(({ event }) => (event.type === "failed" ? [event.code] : []));
  }

  #disk(id: string): MemoryDisk {
    const disk = this.#disks.get(id) ?? memoryDisk();
    this.#disks.set(id, disk);
    return disk;
  }

  #transport(id: string): Transport {
    const transport = this.network.transport(id);
    const send: Transport["send"] = (message) => {
      this.onSend(message);
      if (this.isLost(message)) return;
      if (!this.losesResponses || message.type !== "callResponse") transport.send(message);
    };
    const { maxMessageBytes } = transport;
    const start: Transport["start"] = (receiver) => transport.start(receiver);
    const setPeers: Transport["setPeers"] = (peers) => transport.setPeers(peers);
    return { maxMessageBytes, start, setPeers, send, close: () => transport.close() };
  }

  /** Lets time pass until the promise is settled. */
  async settle<T>(promise: Promise<T>): Promise<T> {
    const progress = { isSettled: false };
    const note = () => void (progress.isSettled = true);
    promise.then(note, note);
    for (let turn = 0; !progress.isSettled && turn < 4000; turn += 1) await this.clock.run(5);
    return promise;
  }

  node(id: string): Node {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`no node ${id}`);
    return node;
  }

  get leader(): string {
    return (
      [...this.nodes].find(([, { raft }]) => raft.currentStatus().role === "leader")?.[0] ?? "none"
    );
  }
}
