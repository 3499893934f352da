// An in-memory transport for nodes in the same process. Messages are passed by reference, and tests
// can cut the links between nodes.

import {
  type Discovery,
  type Message,
  type PeerDirectory,
  QuorateError,
  type Transport,
  type TransportEvent,
  type TransportReceiver,
} from "@quorate/contracts";
import { check, laneOf, schema } from "@quorate/contracts/adapter-kit";
import { memoryDiscovery, type MemoryDnsRecord } from "./discovery.ts";

export type MemoryNetworkOptions = {
  /**
   * Schedules a message delivery. It must not call `deliver` synchronously. Defaults to
   * `queueMicrotask`, but tests can pass a function that collects and reorders deliveries.
   */
  readonly defer?: (deliver: () => void) => void;
  /**
   * The maximum number of messages that can be in flight to a node from its peers. Any more are
   * dropped. Senders that aren't peers share a separate limit of the same size. Defaults to
   * 100,000, and must be at least 1.
   */
  readonly maxInFlight?: number;
};

/** A one-way link between two nodes. Each end can be a node ID or an address. */
export type MemoryLink = { readonly from: string; readonly to: string };

/** An in-memory network that connects nodes in the same process. */
export type MemoryNetwork = {
  /**
   * Creates a transport for the given node. When started, it joins the network and replaces any
   * previous transport for that node. `start` rejects with `QUORATE_NODE_MISMATCH` if it's called
   * by a node with a different ID.
   */
  transport(nodeId: string): Transport;
  /**
   * Creates a transport that supports `discovery` and can be used with any node ID. When started,
   * it listens at `address` (`host:port`), replacing any node that was there before.
   */
  listen(address: string): Transport & { readonly discovery: Discovery };
  /**
   * The DNS table used by `discovery.resolve`, keyed by names such as `app.internal:7100`. Tests
   * can modify it at any time. IP addresses and addresses that a node is listening on resolve to
   * themselves.
   */
  readonly dns: Map<string, MemoryDnsRecord>;
  /** Drops all messages on a one-way link, including those already in flight. */
  cut(link: MemoryLink): void;
  /** Restores all links that have been cut. */
  heal(): void;
};

/** State shared by all members of a network. */
type NetworkState = Required<MemoryNetworkOptions> & {
  /**
   * Keyed by address, or by node ID for members without one. This allows copies of the same store
   * to run at different addresses.
   */
  readonly members: Map<string, Member>;
  readonly cutLinks: Set<string>;
  readonly dns: Map<string, MemoryDnsRecord>;
};

/** A transport that has been started and has joined the network. */
type Member = {
  readonly receiver: TransportReceiver;
  /** The address that the node listens on, or undefined if it's only reachable by node ID. */
  readonly address: string | undefined;
  /**
   * The address book from the last `setPeers` call. Until that's called, every node counts as a
   * peer.
   */
  peers: PeerDirectory | undefined;
  /**
   * The last link reported with `peerConnected` for each peer, so that each link is only reported
   * once.
   */
  links: Map<string, { readonly target: Member; readonly address: string | undefined }>;
  /** Peers are counted separately so that other senders can't use up their in-flight limit. */
  readonly inFlight: { fromPeers: number; fromOthers: number };
};

const networkOptions = schema.exactObject<MemoryNetworkOptions>({
  defer: schema.optional(schema.callback),
  maxInFlight: schema.optional(schema.wholeNumber({ from: 1 })),
});

/**
 * Creates an empty in-memory network.
 *
 * Messages aren't copied or measured, so there's no size limit. Messages between any two nodes
 * arrive in order, as long as `defer` runs its callbacks in order.
 *
 * @category Start here
 */
export function memoryNetwork(options: MemoryNetworkOptions = {}): MemoryNetwork {
  check(networkOptions, {
    name: "",
    value: options,
    hint: "Fix this `memoryNetwork()` option.",
  });
  // The default limit is high because each follower can forward 10,000 proposals at once, and
  // dropping one would leave its outcome unknown.
  const { defer = queueMicrotask, maxInFlight = 100_000 } = options;
  const dns = new Map<string, MemoryDnsRecord>();
  const network: NetworkState = {
    members: new Map(),
    cutLinks: new Set(),
    dns,
    defer,
    maxInFlight,
  };
  return {
    dns,
    transport(nodeId) {
      const hint = "Pass the ID of the node that will use the transport.";
      check(schema.text, { name: "nodeId", value: nodeId, hint });
      return memoryTransport({ nodeId }, network).transport;
    },
    listen(address) {
      check(schema.text, { name: "address", value: address, hint: 'Use the format "host:port".' });
      const { transport, self } = memoryTransport({ address }, network);
      return { ...transport, discovery: discoveryAt(address, self, network) };
    },
    cut(link) {
      network.cutLinks.add(linkKey(link));
      updateLinks(network);
    },
    heal() {
      network.cutLinks.clear();
      updateLinks(network);
    },
  };
}

/**
 * Creates a transport, along with a function that returns its `Member` for as long as it's running.
 */
function memoryTransport(
  place: { readonly nodeId?: string; readonly address?: string },
  network: NetworkState,
): { readonly transport: Transport; readonly self: () => Member | undefined } {
  const { members, defer, maxInFlight } = network;
  const { address } = place;
  let peers: PeerDirectory | undefined;
  let self: Member | undefined;

  const transport: Transport = {
    name: "memory",
    maxMessageBytes: Number.MAX_SAFE_INTEGER,
    async start(receiver) {
      const { nodeId } = receiver.identity;
      if (place.nodeId !== undefined && place.nodeId !== nodeId) {
        throw otherNode(place.nodeId, nodeId);
      }
      const inFlight = { fromPeers: 0, fromOthers: 0 };
      self = { receiver, address, peers, links: new Map(), inFlight };
      members.set(keyOf(self), self);
      updateLinks(network);
    },
    setPeers(directory) {
      peers = new Map(directory);
      if (self === undefined) return;
      self.peers = peers;
      updateLinks(network);
    },
    send(message) {
      const sender = self;
      const target = sender && targetOf(sender, message.to, network);
      if (sender === undefined || target === undefined || !maySend(sender, target)) return;
      const { nodeId, incarnation } = sender.receiver.identity;
      const share = target.peers?.has(nodeId) === false ? "fromOthers" : "fromPeers";
      if (target.inFlight[share] >= maxInFlight) {
        sender.receiver.onEvent(queueFull(message));
        return;
      }
      target.inFlight[share] += 1;
      defer(() => {
        target.inFlight[share] -= 1;
        // The receiver may have been closed or replaced since the message was sent.
        if (members.get(keyOf(target)) !== target) return;
        if (isCut({ from: sender, to: target }, network)) return;
        target.receiver.onMessage(message, incarnation);
      });
    },
    async close() {
      leave(self, network);
      self = undefined;
    },
  };
  return { transport, self: () => self };
}

function discoveryAt(
  ownAddress: string,
  self: () => Member | undefined,
  network: NetworkState,
): Discovery {
  const { dns, defer } = network;
  return memoryDiscovery({
    ownAddress,
    dns,
    travel: () => new Promise((resolve) => defer(resolve)),
    ownIdentity: () => self()?.receiver.identity,
    isListening: (address) => memberAt(address, network) !== undefined,
    reach(address) {
      const from = self();
      const to = memberAt(address, network);
      if (from === undefined || to === undefined) return undefined;
      const isApart = isCut({ from, to }, network) || isCut({ from: to, to: from }, network);
      return isApart ? undefined : to.receiver.identity;
    },
  });
}

function memberAt(address: string, { members }: NetworkState): Member | undefined {
  return [...members.values()].find((member) => member.address === address);
}

/** Removes a member from the network, unless it has already been replaced by another one. */
function leave(member: Member | undefined, { members }: NetworkState): void {
  if (member === undefined) return;
  if (members.get(keyOf(member)) === member) members.delete(keyOf(member));
}

function keyOf({ address, receiver }: Member): string {
  return address ?? receiver.identity.nodeId;
}

/**
 * Finds the member with the given node ID. If there's more than one, prefers the one at the address
 * in the sender's address book.
 */
function targetOf(sender: Member, to: string, { members }: NetworkState): Member | undefined {
  const hasId = (member: Member | undefined) => member?.receiver.identity.nodeId === to;
  const dialled = members.get(sender.peers?.get(to) ?? to) ?? members.get(to);
  return hasId(dialled) ? dialled : [...members.values()].findLast(hasId);
}

function maySend(sender: Member, target: Member): boolean {
  const from = sender.receiver.identity;
  const to = target.receiver.identity;
  const dialled = sender.peers?.get(to.nodeId);
  const hasMoved =
    dialled !== undefined && target.address !== undefined && dialled !== target.address;
  const isPeer = sender.peers?.has(to.nodeId) ?? true;
  return isPeer && !hasMoved && from.nodeId !== to.nodeId && from.clusterName === to.clusterName;
}

function isCut(
  link: { readonly from: Member; readonly to: Member },
  { cutLinks }: NetworkState,
): boolean {
  if (cutLinks.size === 0) return false;
  return namesOf(link.from).some((from) =>
    namesOf(link.to).some((to) => cutLinks.has(linkKey({ from, to }))),
  );
}

function namesOf({ receiver, address }: Member): readonly string[] {
  const { nodeId } = receiver.identity;
  return address === undefined ? [nodeId] : [nodeId, address];
}

/**
 * Emits `peerConnected` for every link that's new, has been restored, or now has a different target
 * or address.
 */
function updateLinks(network: NetworkState): void {
  const { members, defer } = network;
  for (const [from, member] of members) {
    const before = member.links;
    member.links = new Map();
    for (const [to, address] of member.peers ?? []) {
      const target = targetOf(member, to, network);
      if (target === undefined || !maySend(member, target)) continue;
      if (isCut({ from: member, to: target }, network)) continue;
      member.links.set(to, { target, address });
      const known = before.get(to);
      if (known?.target === target && known.address === address) continue;
      defer(() => {
        if (members.get(from) !== member) return;
        member.receiver.onEvent({ type: "peerConnected", peer: to });
      });
    }
  }
}

function linkKey({ from, to }: MemoryLink): string {
  return JSON.stringify([from, to]);
}

function otherNode(ownId: string, nodeId: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_NODE_MISMATCH",
    message: `the transport was created for node "${ownId}", but was started by node "${nodeId}"`,
    hint: `create a separate transport for that node with \`network.transport("${nodeId}")\``,
    details: { ownId, nodeId },
  });
}

/**
 * Creates the `messagesDropped` event for a message that was dropped because the queue was full.
 */
export function queueFull(message: Message): TransportEvent {
  return {
    type: "messagesDropped",
    peer: message.to,
    lane: laneOf[message.type],
    count: 1,
    reason: "queueFull",
  };
}
