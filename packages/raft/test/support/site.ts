// A test harness that runs processes in virtual time. Its network routes messages by address, so
// two processes can share a node ID and a node can move to a new address. Like a message broker,
// the network doesn't report connections to peers.

import type {
  Message,
  PeerDirectory,
  Transport,
  TransportEvent,
  TransportReceiver,
} from "@quorate/contracts";
import {
  memoryDisk,
  type MemoryDisk,
  memoryLogStorage,
  memorySnapshotStore,
  VirtualClock,
} from "@quorate/memory";
import { seededRandom } from "@quorate/testkit/random";
import type { NodeEvent } from "../../src/index.ts";
import type { Member, MemberOptions, RaftMember, StartMember } from "./member.ts";

type Options = Partial<MemberOptions>;

export type Process<Node = RaftMember> = Node & {
  readonly disk: MemoryDisk;
  readonly events: readonly NodeEvent[];
  /** Reconnects the process to its address after it was unplugged or another process took over. */
  readonly plugIn: () => void;
};

/** The wall-clock time that every process sees at virtual time 0. */
export const WALL_START = "2027-01-15T08:00Z";

/**
 * Builds a `members` option with one node per character of `ids`. Each node's address is its ID
 * followed by `suffix`.
 */
export function listOf(ids: string, suffix = ""): Record<string, string> {
  return Object.fromEntries(ids.split("").map((id) => [id, id + suffix]));
}

export class Site<Node extends Member = RaftMember> {
  readonly clock = new VirtualClock();
  /** Every message that has been delivered so far. */
  readonly messages: Message[] = [];
  /** Intercepts each message. Return the message to deliver, or undefined to drop it. */
  tamper: (message: Message) => Message | undefined = (message) => message;
  /**
   * If true, each message is delivered to every process with the recipient's node ID, regardless of
   * address, as a broker would do.
   */
  isBroker = false;
  readonly #listeners = new Map<string, TransportReceiver>();
  readonly #deliveries = new WeakMap<Message, () => void>();
  readonly processes: Process<Node>[] = [];
  readonly #random = seededRandom(1);
  readonly #startMember: StartMember<Node>;

  constructor(startMember: StartMember<Node>) {
    this.#startMember = startMember;
  }

  /** Starts a process. By default it has an empty disk, and its members are a, b and c. */
  async start(id: string, options: Options & { disk?: MemoryDisk } = {}): Promise<Process<Node>> {
    const { disk = memoryDisk(), members = listOf("abc"), ...others } = options;
    const events: NodeEvent[] = [];
    let plugIn = (): void => {};
    const node = await this.#startMember({
      cluster: "app",
      id,
      members,
      storage: memoryLogStorage(disk),
      snapshots: { store: memorySnapshotStore(disk) },
      transport: (address) =>
        this.#transport(address, (connect) => {
          plugIn = connect;
        }),
      onEvent: (event) => events.push(event),
      clock: this.clock,
      wallClock: () => Date.parse(WALL_START) + this.clock.now(),
      random: this.#random,
      ...others,
    });
    const process = Object.assign(node, { disk, events, plugIn });
    this.processes.push(process);
    return process;
  }

  /** Bootstraps a cluster with voters a, b and c, and increments the counter `hits` times. */
  async bootstrap(
    hits: number,
    options: Options = {},
  ): Promise<[Process<Node>, Process<Node>, Process<Node>]> {
    const a = await this.start("a", options);
    const b = await this.start("b", options);
    const c = await this.start("c", options);
    await this.settle(a.ready());
    for (let count = 0; count < hits; count += 1) await this.settle(a.hit());
    await this.run(100);
    return [a, b, c];
  }

  /** Closes a process and starts a new one on the same disk. */
  async restart(process: Process<Node>, options: Options = {}): Promise<Process<Node>> {
    await process.close();
    return this.start(process.id, { disk: process.disk, ...options });
  }

  /** Redelivers a message from `messages` to simulate a delayed duplicate. */
  repeat(message: Message): void {
    this.#deliveries.get(message)?.();
  }

  /** Makes the transport at `address` emit an event. */
  report(address: string, event: TransportEvent): void {
    this.#listeners.get(address)?.onEvent(event);
  }

  /** Disconnects the process at `address`, so that it can't send or receive messages. */
  unplug(address: string): void {
    this.#listeners.delete(address);
  }

  /** The current leader. Throws unless there's exactly one. */
  get leader(): Process<Node> {
    const leaders = this.processes.filter(({ raft }) => raft.currentStatus().role === "leader");
    const [leader] = leaders;
    if (leader === undefined || leaders.length > 1) throw new Error(`${leaders.length} leaders`);
    return leader;
  }

  async run(ms: number): Promise<void> {
    for (let passedMs = 0; passedMs < ms; passedMs += 10) await this.clock.jump(10);
  }

  /** Advances the clock until the promise settles, or throws after 20 s. */
  async settle<T>(promise: Promise<T>): Promise<T> {
    const progress = { isSettled: false };
    const note = (): void => {
      progress.isSettled = true;
    };
    promise.then(note, note);
    for (let step = 0; !progress.isSettled && step < 2000; step += 1) await this.run(10);
    if (!progress.isSettled) throw new Error("not settled within 20 s");
    return promise;
  }

  hitsAt(process: Process<Node>): Promise<number | undefined> {
    return this.settle(process.hits());
  }

  async close(): Promise<void> {
    await closeAll(this.processes);
  }

  #transport(address: string, onStart: (plugIn: () => void) => void): Transport {
    const listeners = this.#listeners;
    let own: TransportReceiver | undefined;
    let directory: PeerDirectory = new Map();
    const isPluggedIn = () => own !== undefined && listeners.get(address) === own;
    return {
      maxMessageBytes: 8 * 1024 * 1024,
      start: async (receiver) => {
        own = receiver;
        listeners.set(address, receiver);
        if (this.isBroker) receiver.onEvent({ type: "brokerConnected", broker: "broker" });
        onStart(() => listeners.set(address, receiver));
      },
      setPeers: (peers) => {
        directory = peers;
      },
      send: (sent) => {
        const dialled = listeners.get(directory.get(sent.to) ?? "");
        const reached = this.isBroker ? [...listeners.values()] : [dialled];
        const targets = reached.filter((target) => target?.identity.nodeId === sent.to);
        const message = this.tamper(sent);
        if (!isPluggedIn() || targets.length === 0 || message === undefined) return;
        const incarnation = own?.identity.incarnation ?? "";
        this.messages.push(message);
        const deliver = () => {
          for (const target of targets) target?.onMessage(message, incarnation);
        };
        this.#deliveries.set(message, deliver);
        queueMicrotask(deliver);
      },
      close: async () => {
        if (isPluggedIn()) listeners.delete(address);
      },
    };
  }
}

export async function closeAll(processes: readonly Process<Member>[]): Promise<void> {
  for (const process of processes) await process.close({ timeoutMs: 0 });
}

/** Returns the codes of a process's active conditions. */
export function warningsOf({ raft }: Process<Member>): readonly string[] {
  return raft.currentStatus().conditions.map(({ code }) => code);
}

/** Returns the process's `failed` event, if it stopped because of a fatal error. */
export function failureOf({ events }: Pick<Process, "events">): NodeEvent | undefined {
  return events.find(({ type }) => type === "failed");
}

export function votersOf({ raft }: Process<Member>): string {
  return raft.currentStatus().configuration.voters.toSorted().join("");
}
