// The network between the nodes of a cluster. It loses, duplicates, replays, delays and reorders
// messages. Each direction of a link can be cut or slowed down.

import type { Codec, Message, NodeId, Transport, TransportReceiver } from "@quorate/contracts";
import type { NodeStatus } from "@quorate/raft";
import type { ActionOf, LinkName } from "../faults/action.ts";
import { getOrInsert } from "../world/get-or-insert.ts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";
import { AddressBook } from "./address-book.ts";
import type { Process } from "./process.ts";
import { FaultCounter, received, type Sent } from "./wire.ts";

/** The bounds of the usual delay of a message. */
const MIN_DELAY_MS = 0.2;
const MAX_DELAY_MS = 3;
/** How many old messages of each type are kept for replay. That covers a few seconds. */
const REMEMBERED_MESSAGES = 256;
/** A message that would wait longer than this at a slow link is dropped. */
const MAX_QUEUE_MS = 2_000;

/** A process that uses the network. */
type Endpoint = {
  readonly process: Process;
  readonly maxMessageBytes: number;
  /** The codec of the node's build. */
  readonly codec: Codec | undefined;
  /** Called for every message that arrives, before the node receives it. */
  readonly onReceive: (message: Message) => void;
  /** Called for every message that the process sends before it crashes. */
  readonly onSend: (message: Message) => void;
};

/** An endpoint whose transport is open. */
type Listener = Endpoint & { readonly receiver: TransportReceiver; readonly book: AddressBook };

type Link = {
  cuts: number;
  lastArrivalSentMs: number;
  /** How long a slow link takes for one message; 0 for a link that is not slow. */
  messageMs: number;
  /** The time until which a slow link is busy with earlier messages. */
  busyUntilMs: number;
};

/**
 * A `hold` fault in progress. `arrive` is set once a message is held, and delivers that message.
 */
type Hold = ActionOf<"hold"> & { arrive?: () => void };

export class Network {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #longestDelayMs: number;
  readonly #counter: FaultCounter;
  /** The links by sender and receiver. Nested maps avoid building a string for each message. */
  readonly #links = new Map<NodeId, Map<NodeId, Link>>();
  readonly #listeners = new Map<NodeId, Listener>();
  /** The listener of each process that has not left. A suspended process needs it for `rejoin`. */
  readonly #listenerOf = new WeakMap<Process, Listener>();
  /** The latest incarnation of each server. */
  readonly #incarnations = new Map<NodeId, string>();
  /** Old messages for replay, by type. So rare types are replayed as often as heartbeats. */
  readonly #remembered = new Map<string, Sent[]>();
  readonly #holds = new Set<Hold>();
  /** An additional delay of every message from or to a node, in ms. */
  readonly #latenciesMs = new Map<NodeId, number>();
  #sent = 0;
  #failures = 0;

  constructor(world: World, random: SeededRandom, longestDelayMs: number) {
    this.#world = world;
    this.#random = random;
    this.#longestDelayMs = longestDelayMs;
    this.#counter = new FaultCounter(world.reached);
  }

  /** Returns the transport for one process of a node. */
  transport(nodeId: NodeId, endpoint: Endpoint): Transport {
    const { process, maxMessageBytes, codec, onSend } = endpoint;
    /** Undefined while the transport is not open. */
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
        this.#send({
          message,
          incarnation: identity.incarnation,
          clusterName: identity.clusterName,
          codec,
        });
      },
      close: async () => {
        identity = undefined;
        this.leave(nodeId, process);
      },
    };
  }

  /** Lets a reverted process listen again. Its old connections no longer exist. */
  rejoin(nodeId: NodeId, process: Process): void {
    const listener = this.#listenerOf.get(process);
    if (listener === undefined) return;
    this.#listeners.set(nodeId, listener);
    for (const peer of this.#listeners.keys()) listener.book.disconnect(peer);
    this.#connect();
  }

  /** Removes the listener of a process, and closes its connections. */
  leave(nodeId: NodeId, process: Process): void {
    this.#listenerOf.delete(process);
    if (this.#listeners.get(nodeId)?.process !== process) return;
    this.#listeners.delete(nodeId);
    this.#disconnect([...this.#listeners.keys()].map((to): LinkName => `${nodeId}>${to}`));
  }

  /**
   * Cuts links, and returns a function that restores them. A link that was cut twice must be
   * restored twice.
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

  /** Sets the time for which each message occupies these links. 0 makes them fast again. */
  slow(names: readonly LinkName[], messageMs: number): void {
    for (const name of names) this.#link(...endsOf(name)).messageMs = messageMs;
  }

  /** Delays every message from or to a node by `delayMs`, without limiting their rate. */
  setLatency(nodeId: NodeId, delayMs: number): void {
    this.#latenciesMs.set(nodeId, delayMs);
  }

  /**
   * Holds the next matching message until its receiver changes its role, term or leader. A random
   * delay would rarely end at that moment. Returns a function that releases the message.
   */
  hold(action: ActionOf<"hold">): () => void {
    const hold = { ...action };
    this.#holds.add(hold);
    return () => this.#release(hold);
  }

  /** Releases the messages that were waiting for a change that this turn of the node has made. */
  onTurn(id: NodeId, before: NodeStatus | undefined, status: NodeStatus): void {
    for (const hold of this.#holds) {
      if (hold.arrive && hold.node === id && before?.[hold.until] !== status[hold.until]) {
        this.#release(hold);
      }
    }
  }

  /** Restores all links and releases all messages. Messages that are late stay late. */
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
    // The message arrives after the turn that released it.
    if (this.#holds.delete(hold) && hold.arrive) this.#world.after(0, hold.arrive);
  }

  /** Establishes and reports the missing links. A link needs both directions, as with TCP. */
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
   * Ends connections. Every second call notifies the peers. The others are silent, like a power
   * loss.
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
    const kept = getOrInsert(this.#remembered, sent.message.type, []);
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
    const delayMs = this.#world.strikes("delay", this.#random)
      ? this.#random.heavyTail(20, this.#longestDelayMs)
      : this.#random.between(MIN_DELAY_MS, MAX_DELAY_MS);
    const { from, to } = sent.message;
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
    const links = this.#links.get(from) ?? getOrInsert(this.#links, from, new Map());
    return (
      links.get(to) ??
      getOrInsert(links, to, { cuts: 0, lastArrivalSentMs: 0, messageMs: 0, busyUntilMs: 0 })
    );
  }
}

function endsOf(name: LinkName): [from: NodeId, to: NodeId] {
  const [from = "", to = ""] = name.split(">");
  return [from, to];
}
