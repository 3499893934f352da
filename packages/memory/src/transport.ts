// A transport between the nodes of one process. It delivers messages by reference, over links
// that tests can cut.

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
   * Runs a delivery later, never during the call. Default `queueMicrotask`. A test may pass a
   * function that collects and reorders deliveries.
   */
  readonly defer?: (deliver: () => void) => void;
  /**
   * The maximum number of messages in flight to one node from its peers. Further messages are
   * dropped. All other senders share a second limit of this size. Default 100,000, at least 1.
   */
  readonly maxInFlight?: number;
};

/** One direction of a connection between two nodes. Each end is a node id or an address. */
export type MemoryLink = { readonly from: string; readonly to: string };

/** The nodes of one process that can reach each other. */
export type MemoryNetwork = {
  /**
   * Creates the transport of a node. It joins the network at `start`, and replaces any earlier
   * transport of that node. `start` rejects with `QUORATE_NODE_MISMATCH` for another node id.
   */
  transport(nodeId: string): Transport;
  /**
   * A transport with `discovery` for a node with any id. It listens at `address`
   * (`host:port`) from `start` on, and replaces an earlier node at that address.
   */
  listen(address: string): Transport & { readonly discovery: Discovery };
  /**
   * The results of `discovery.resolve` for each name, such as `app.internal:7100`. Tests may change
   * them at any time. IP addresses, and addresses at which a node listens, resolve to themselves.
   */
  readonly dns: Map<string, MemoryDnsRecord>;
  /** Drops all messages in this direction, including messages in flight. */
  cut(link: MemoryLink): void;
  /** Restores all links. */
  heal(): void;
};

/** The state that the members of one network share. */
type NetworkState = Required<MemoryNetworkOptions> & {
  /** By address, or else by node id. So copies of one store can run at different addresses. */
  readonly members: Map<string, Member>;
  readonly cutLinks: Set<string>;
  readonly dns: Map<string, MemoryDnsRecord>;
};

/** A started transport. */
type Member = {
  readonly receiver: TransportReceiver;
  /** Undefined if the node is reached by its node id alone. */
  readonly address: string | undefined;
  /** The argument of the latest `setPeers`. Before the first call, every node is a peer. */
  peers: PeerDirectory | undefined;
  /** For each peer, the link for which `peerConnected` was last reported. */
  links: Map<string, { readonly target: Member; readonly address: string | undefined }>;
  /** Two counts, so that other senders cannot use up the limit of the peers. */
  readonly inFlight: { fromPeers: number; fromOthers: number };
};

const networkOptions = schema.exactObject<MemoryNetworkOptions>({
  defer: schema.optional(schema.callback),
  maxInFlight: schema.optional(schema.wholeNumber({ from: 1 })),
});

/**
 * Creates a network without members.
 *
 * Messages are neither copied nor measured, so their size is unlimited. Between two nodes they
 * arrive in order, provided that `defer` keeps the order of its callbacks.
 */
export function memoryNetwork(options: MemoryNetworkOptions = {}): MemoryNetwork {
  check(networkOptions, {
    name: "",
    value: options,
    hint: "Correct this option of memoryNetwork.",
  });
  // Each follower may forward 10,000 proposals at once. A dropped one has an unknown outcome.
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
      const hint = "Pass the id of the node that will use the transport.";
      check(schema.text, { name: "nodeId", value: nodeId, hint });
      return memoryTransport({ nodeId }, network).transport;
    },
    listen(address) {
      check(schema.text, { name: "address", value: address, hint: "Write it as host:port." });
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

/** Returns a transport, and a function that returns its member while it runs. */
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

/** Removes a member, unless another member has replaced it. */
function leave(member: Member | undefined, { members }: NetworkState): void {
  if (member === undefined) return;
  if (members.get(keyOf(member)) === member) members.delete(keyOf(member));
}

function keyOf({ address, receiver }: Member): string {
  return address ?? receiver.identity.nodeId;
}

/** Returns the node with this id. Among several, the sender's address for it decides. */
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

/** Reports `peerConnected` for each link that is new, was cut, or has another target or address. */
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
    message: `the transport was made for node "${ownId}", but node "${nodeId}" starts it`,
    hint: `give that node a transport of its own: network.transport("${nodeId}")`,
    details: { ownId, nodeId },
  });
}

/** Creates the event for a message that was dropped because too many messages are waiting. */
export function queueFull(message: Message): TransportEvent {
  return {
    type: "messagesDropped",
    peer: message.to,
    lane: laneOf[message.type],
    count: 1,
    reason: "queueFull",
  };
}
