// A simulated network that drops, duplicates, replays, delays and reorders messages between nodes.
// Links can be cut or throttled independently in each direction.

import type { Codec, Message, NodeId, Transport, TransportReceiver } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/raft";
import type { Report } from "../checkers/inspector.ts";
import type { ActionOf, LinkName } from "../faults/action.ts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";
import { AddressBook } from "./address-book.ts";
import type { Process } from "./process.ts";
import { FaultCounter, received, type Sent } from "./wire.ts";

/** The range of normal message latency, when no fault applies. */
const MIN_DELAY_MS = 0.2;
const MAX_DELAY_MS = 3;
/** How many past messages of each type to keep for replay. This is a few seconds' worth. */
const REMEMBERED_MESSAGES = 256;
/** A slow link drops any message that would be queued for longer than this. */
const MAX_QUEUE_MS = 2_000;

/** A process that's attached to the network. */
type Endpoint = {
  readonly process: Process;
  readonly maxMessageBytes: number;
  /** The codec used by the build that this node is running. */
  readonly codec: Codec | undefined;
  /** Called for every incoming message, just before it's delivered to the node. */
  readonly onReceive: (message: Message) => void;
  /** Called for every outgoing message, unless the process has already crashed. */
  readonly onSend: (message: Message) => void;
};

/** An endpoint whose transport has been started. */
type Listener = Endpoint & { readonly receiver: TransportReceiver; readonly book: AddressBook };

type Link = {
  cuts: number;
  lastArrivalSentMs: number;
  /** How long each message occupies a slow link, or 0 if the link is running at full speed. */
  messageMs: number;
  /** When a slow link will finish sending the messages that are already queued. */
  busyUntilMs: number;
};

/**
 * An active `hold` fault. Once it has intercepted a message, `arrive` is set to a function that
 * delivers the message.
 */
type Hold = ActionOf<"hold"> & { arrive?: () => void };

/** Decides when an outgoing message leaves its node, by calling `send`. */
type Interceptor = (message: Message, send: () => void) => void;

type Parts = {
  readonly world: World;
  readonly random: SeededRandom;
  readonly longestDelayMs: number;
  readonly report: Report;
};

export class Network {
  readonly #report: Report;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #longestDelayMs: number;
  readonly #counter: FaultCounter;
  /**
   * Links keyed by sender and then by receiver. Nesting the maps avoids building a string key for
   * every message.
   */
  readonly #links = new Map<NodeId, Map<NodeId, Link>>();
  readonly #listeners = new Map<NodeId, Listener>();
  /**
   * The listener for each process that hasn't left the network, kept so that a suspended process
   * can `rejoin`.
   */
  readonly #listenerOf = new WeakMap<Process, Listener>();
  /** Each server's most recent incarnation. */
  readonly #incarnations = new Map<NodeId, string>();
  /**
   * Past messages to replay. They're grouped by type so that rare messages are replayed as often as
   * heartbeats.
   */
  readonly #remembered = new Map<string, Sent[]>();
  readonly #holds = new Set<Hold>();
  /** Extra latency for all messages to or from each node, in milliseconds. */
  readonly #latenciesMs = new Map<NodeId, number>();
  readonly #interceptors = new Map<NodeId, Interceptor | undefined>();
  /** The networks that receive certain nodes' messages in place of this one. */
  readonly #redirects = new Map<NodeId, Network>();
  #sent = 0;
  #failures = 0;

  constructor({ world, random, longestDelayMs, report }: Parts) {
    this.#report = report;
    this.#world = world;
    this.#random = random;
    this.#longestDelayMs = longestDelayMs;
    this.#counter = new FaultCounter(world.reached);
  }

  /** Creates a transport for one of a node's processes. */
  transport(nodeId: NodeId, endpoint: Endpoint): Transport {
    const { process, maxMessageBytes, codec, onSend } = endpoint;
    /** Only set while the transport is open. */
    let identity: TransportReceiver["identity"] | undefined;
    const book = new AddressBook();
    return {
      maxMessageBytes,
      start: async (receiver) => {
        identity = receiver.identity;
        const listener = { ...endpoint, receiver, book };
        this.#listeners.set(nodeId, listener);
        this.#listenerOf.set(process, listener);
        this.#incarnations.set(nodeId, identity.incarnation);
        this.#connect();
      },
      setPeers: (peers) => {
        book.replace(peers);
        this.#connect();
      },
      send: (message) => {
        if (identity === undefined || message.to === nodeId || !book.allows(message.to)) return;
        if (!process.mayAct()) return;
        onSend(message);
        const { incarnation, clusterName } = identity;
        const sent = { message, incarnation, clusterName, codec };
        const intercept = this.#interceptors.get(nodeId);
        if (intercept === undefined) this.#send(sent);
        else intercept(message, () => this.#send(sent));
      },
      close: async () => {
        identity = undefined;
        this.leave(nodeId, process);
      },
    };
  }

  /**
   * Reattaches a process after its VM has been reverted. Any connections it had before are lost.
   */
  rejoin(nodeId: NodeId, process: Process): void {
    const listener = this.#listenerOf.get(process);
    if (listener === undefined) return;
    this.#listeners.set(nodeId, listener);
    for (const peer of this.#listeners.keys()) listener.book.disconnect(peer);
    this.#connect();
  }

  /** From now on, sends messages for `nodeId` over another run's network. */
  redirect(nodeId: NodeId, network: Network): void {
    this.#redirects.set(nodeId, network);
  }

  /** Detaches a process from the network and closes its connections. */
  leave(nodeId: NodeId, process: Process): void {
    this.#listenerOf.delete(process);
    if (this.#listeners.get(nodeId)?.process !== process) return;
    this.#listeners.delete(nodeId);
    this.#disconnect([...this.#listeners.keys()].map((to): LinkName => `${nodeId}>${to}`));
  }

  /**
   * Cuts the given links and returns a function that restores them. Cuts are counted, so a link
   * that's been cut twice has to be restored twice.
   */
  cut(names: readonly LinkName[]): () => void {
    this.#disconnect(names);
    const links = names.map((name) => this.#link(...endsOf(name)));
    for (const link of links) link.cuts += 1;
    return () => {
      for (const link of links) link.cuts -= 1;
      this.#connect();
    };
  }

  /**
   * Throttles the given links so that each message takes `messageMs` to send. Pass 0 to restore
   * full speed.
   */
  slow(names: readonly LinkName[], messageMs: number): void {
    for (const name of names) this.#link(...endsOf(name)).messageMs = messageMs;
  }

  /** Adds `delayMs` of latency to every message to or from a node, without limiting throughput. */
  setLatency(nodeId: NodeId, delayMs: number): void {
    this.#latenciesMs.set(nodeId, delayMs);
  }

  /** Passes every message that a node sends through `interceptor`, or stops doing so. */
  intercept(nodeId: NodeId, interceptor: Interceptor | undefined): void {
    this.#interceptors.set(nodeId, interceptor);
  }

  /**
   * Holds back the next matching message until the receiver's role, term or leader changes, since a
   * random delay would rarely hit that exact moment. Returns a function that releases the message.
   */
  hold(action: ActionOf<"hold">): () => void {
    const hold = { ...action };
    this.#holds.add(hold);
    return () => this.#release(hold);
  }

  /**
   * Called after each iteration of a node's loop to release any held messages that were waiting for
   * the state change it made.
   */
  onTurn(id: NodeId, before: NodeStatus | undefined, status: NodeStatus): void {
    for (const hold of this.#holds) {
      if (hold.arrive && hold.node === id && before?.[hold.until] !== status[hold.until]) {
        this.#release(hold);
      }
    }
  }

  /**
   * Restores all links and releases all held messages. Messages already in flight keep their
   * existing delays.
   */
  heal(): void {
    for (const links of this.#links.values()) {
      for (const link of links.values()) {
        link.cuts = 0;
        link.messageMs = 0;
      }
    }
    for (const hold of this.#holds) this.#release(hold);
    this.#connect();
  }

  #release(hold: Hold): void {
    // Schedule the delivery so that the loop iteration that released the message finishes first.
    if (this.#holds.delete(hold) && hold.arrive) this.#world.after(0, hold.arrive);
  }

  /**
   * Establishes any missing connections and notifies the nodes. As with TCP, a connection requires
   * the link to work in both directions.
   */
  #connect(): void {
    for (const [id, { book, process, receiver }] of this.#listeners) {
      const isReachable = (peer: NodeId): boolean => {
        if (peer === id || !this.#listeners.has(peer)) return false;
        return this.#link(id, peer).cuts <= 0 && this.#link(peer, id).cuts <= 0;
      };
      for (const peer of book.connect(isReachable)) {
        process.post(MAX_DELAY_MS, () => receiver.onEvent({ type: "peerConnected", peer }));
      }
    }
  }

  /**
   * Closes the given connections. Peers are only notified on every other call. The rest of the time
   * the connections die silently, as they would in a power failure.
   */
  #disconnect(names: readonly LinkName[]): void {
    for (const [from, to] of names.map(endsOf)) {
      this.#listeners.get(from)?.book.disconnect(to);
      this.#listeners.get(to)?.book.disconnect(from);
    }
    this.#failures += 1;
    if (this.#failures % 2 === 0) return;
    for (const name of names) {
      const [peer, to] = endsOf(name);
      const event = {
        type: "peerDisconnected",
        peer,
        code: "QUORATE_PEER_UNREACHABLE",
        detail: "closed",
      } as const;
      const listener = this.#listeners.get(to);
      listener?.process.post(MAX_DELAY_MS, () => listener.receiver.onEvent(event));
    }
  }

  #send(sent: Sent): void {
    const other = this.#redirects.get(sent.message.to);
    if (other !== undefined) {
      other.#send(sent);
      return;
    }
    const world = this.#world;
    const random = this.#random;
    if (world.strikes("loss", random)) {
      this.#counter.lost(sent.message);
      return;
    }
    this.#travel(sent);
    if (world.strikes("duplicate", random)) this.#travel(sent);
    if (world.faults.replay === 0) return;
    if (this.#remembered.size > 0 && world.strikes("replay", random)) {
      const ofOneType = random.pick([...this.#remembered.values()]);
      this.#travel(random.pick(ofOneType));
    }
    const kept = this.#remembered.getOrInsert(sent.message.type, []);
    if (kept.length < REMEMBERED_MESSAGES) kept.push(sent);
    else kept[this.#sent % REMEMBERED_MESSAGES] = sent;
    this.#sent += 1;
  }

  #travel(sent: Sent): void {
    const { nowMs, reached } = this.#world;
    const link = this.#link(sent.message.from, sent.message.to);
    const freeMs =
      link.messageMs === 0 ? nowMs : Math.max(nowMs, link.busyUntilMs) + link.messageMs;
    const queueMs = freeMs - nowMs;
    if (queueMs > MAX_QUEUE_MS) {
      reached.cloggedMessages += 1;
      return;
    }
    if (link.messageMs !== 0) link.busyUntilMs = freeMs;
    const { from, to } = sent.message;
    // Keep intercepted messages in order, as TCP would, so that large entries aren't sent twice.
    const maxMs = this.#interceptors.get(from) === undefined ? MAX_DELAY_MS : MIN_DELAY_MS;
    const delayMs = this.#world.strikes("delay", this.#random)
      ? this.#random.heavyTail(20, this.#longestDelayMs)
      : this.#random.between(MIN_DELAY_MS, maxMs);
    const latencyMs = Math.max(this.#latenciesMs.get(from) ?? 0, this.#latenciesMs.get(to) ?? 0);
    this.#world.after(delayMs + queueMs + latencyMs, () => this.#arrive(sent, link, nowMs));
  }

  #arrive(sent: Sent, link: Link, sentMs: number): void {
    const { reached, trace } = this.#world;
    for (const hold of this.#holds) {
      if (hold.arrive || hold.message !== sent.message.type || hold.node !== sent.message.to) {
        continue;
      }
      hold.arrive = () => this.#arrive(sent, link, sentMs);
      return;
    }
    if (link.cuts > 0) {
      this.#counter.lost(sent.message);
      return;
    }
    const listener = this.#listeners.get(sent.message.to);
    if (listener === undefined || listener.process.isSuspended) return;
    if (sentMs < link.lastArrivalSentMs) reached.reorderedMessages += 1;
    else link.lastArrivalSentMs = sentMs;
    const arrived = received(sent, listener.codec);
    if (arrived === undefined) return;
    if ("problem" in arrived) {
      // Don't treat this as packet loss, which Raft would tolerate. A real transport would close
      // the connection every time, for as long as the builds are mixed.
      this.#report("readable messages", arrived.problem);
      return;
    }
    const { message, incarnation } = arrived;
    if (incarnation !== this.#incarnations.get(message.from)) reached.lostStoreMessages += 1;
    this.#counter.arrived(message);
    trace.note(message.type, message.to, message.term, message);
    const deliver = (): void => {
      listener.onReceive(message);
      listener.receiver.onMessage(message, incarnation);
    };
    if (listener.process.isPaused) listener.process.post(0, deliver);
    else if (listener.process.isAlive) deliver();
  }

  #link(from: NodeId, to: NodeId): Link {
    const links = this.#links.get(from) ?? this.#links.getOrInsert(from, new Map());
    return (
      links.get(to) ??
      links.getOrInsert(to, { cuts: 0, lastArrivalSentMs: 0, messageMs: 0, busyUntilMs: 0 })
    );
  }
}

function endsOf(name: LinkName): [from: NodeId, to: NodeId] {
  const [from = "", to = ""] = name.split(">");
  return [from, to];
}
