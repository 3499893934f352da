// Delivers messages between servers of one process by reference. A short, correct transport to copy, with links that tests
// can cut.

import type {
  Discovery,
  Message,
  PeerDirectory,
  Transport,
  TransportEvent,
  TransportReceiver,
} from "@quorate/contracts";
import { QuorateError } from "@quorate/contracts";
import { laneOf } from "@quorate/contracts/adapter-kit";
import { check, shape } from "@quorate/contracts/internal";
import { memoryDiscovery, type MemoryDnsRecord } from "./discovery.ts";

/** How a network in memory delivers. */
export type MemoryNetworkOptions = {
  /** Runs a delivery soon, never inside the call. Default `queueMicrotask`; a test may collect and order deliveries. */
  readonly defer?: (deliver: () => void) => void;
  /**
   * Messages in flight to one server from its peers; more are dropped. All other senders share a
   * second limit of this size. Default 10,000, at least 1.
   */
  readonly maxInFlight?: number;
};

/** One direction of a connection between two servers. Each end is a node id or an address. */
export type MemoryLink = { readonly from: string; readonly to: string };

/** The servers of one process that can reach each other. */
export type MemoryNetwork = {
  /** A transport for this server, which refuses others (`QUORATE_NODE_MISMATCH`). It joins the network at `start` and takes the place of an earlier one of that name. */
  transport(nodeId: string): Transport;
  /**
   * A transport with `discovery` for a server with any node id. It listens at `address`
   * (`host:port`) from `start` on, and replaces an earlier server at that address.
   */
  listen(address: string): Transport & { readonly discovery: Discovery };
  /**
   * The answers of `discovery.resolve`, by name (`app.internal:7100`). Tests may change them at any
   * time. An IP address, and an address at which a server listens, resolve to themselves.
   */
  readonly dns: Map<string, MemoryDnsRecord>;
  /** Drops everything sent in this direction from now on, and what is under way. */
  cut(link: MemoryLink): void;
  /** Repairs all links. */
  heal(): void;
};

/** The state that the members of one network share. */
type Wires = Required<MemoryNetworkOptions> & {
  readonly members: Map<string, Member>;
  readonly cutLinks: Set<string>;
  readonly dns: Map<string, MemoryDnsRecord>;
};

/** A started transport. */
type Member = {
  readonly receiver: TransportReceiver;
  /** Undefined if the server is reached by its node id alone. */
  readonly address: string | undefined;
  /** The argument of the latest `setPeers`. Before the first call, every server is a peer. */
  peers: PeerDirectory | undefined;
  /** The established links that were reported, by peer. */
  links: Map<string, { readonly target: Member; readonly address: string | undefined }>;
  /** Counted separately, so that other senders cannot take the room of the peers. */
  readonly inFlight: { fromPeers: number; fromOthers: number };
};

const networkOptions = shape.object<MemoryNetworkOptions>({
  defer: shape.optional(shape.callback),
  maxInFlight: shape.optional(shape.wholeNumber({ from: 1 })),
});

/**
 * Makes a network without members. Messages are neither copied nor measured, so `maxMessageBytes` is as good as endless.
 * In order per pair of servers as long as `defer` keeps its order.
 */
export function memoryNetwork(options: MemoryNetworkOptions = {}): MemoryNetwork {
  check(networkOptions, {
    name: "",
    value: options,
    hint: "Correct this option of memoryNetwork.",
  });
  const { defer = queueMicrotask, maxInFlight = 10_000 } = options;
  const dns = new Map<string, MemoryDnsRecord>();
  const wires: Wires = { members: new Map(), cutLinks: new Set(), dns, defer, maxInFlight };
  return {
    dns,
    transport(nodeId) {
      const hint = "Give the id of the node that will use the transport.";
      check(shape.text, { name: "nodeId", value: nodeId, hint });
      return memoryTransport({ nodeId }, wires).transport;
    },
    listen(address) {
      check(shape.text, { name: "address", value: address, hint: "Write it as host:port." });
      const { transport, self } = memoryTransport({ address }, wires);
      return { ...transport, discovery: discoveryAt(address, self, wires) };
    },
    cut(link) {
      wires.cutLinks.add(linkKey(link));
      updateLinks(wires);
    },
    heal() {
      wires.cutLinks.clear();
      updateLinks(wires);
    },
  };
}

/** Returns a transport, and a function that returns its member while it runs. */
function memoryTransport(
  place: { readonly nodeId?: string; readonly address?: string },
  wires: Wires,
): { readonly transport: Transport; readonly self: () => Member | undefined } {
  const { members, defer, maxInFlight } = wires;
  const { address } = place;
  let peers: PeerDirectory | undefined;
  let self: Member | undefined;

  const transport: Transport = {
    maxMessageBytes: Number.MAX_SAFE_INTEGER,
    async start(receiver) {
      const { nodeId } = receiver.identity;
      if (place.nodeId !== undefined && place.nodeId !== nodeId) {
        throw otherNode(place.nodeId, nodeId);
      }
      if (address !== undefined) leave(memberAt(address, wires), wires);
      const inFlight = { fromPeers: 0, fromOthers: 0 };
      self = { receiver, address, peers, links: new Map(), inFlight };
      members.set(nodeId, self);
      updateLinks(wires);
    },
    setPeers(directory) {
      peers = new Map(directory);
      if (self === undefined) return;
      self.peers = peers;
      updateLinks(wires);
    },
    send(message) {
      const sender = self;
      const target = members.get(message.to);
      if (sender === undefined || target === undefined || !maySend(sender, target)) return;
      const { nodeId, incarnation } = sender.receiver.identity;
      const share = target.peers?.has(nodeId) === false ? "fromOthers" : "fromPeers";
      if (target.inFlight[share] >= maxInFlight) return sender.receiver.onEvent(queueFull(message));
      target.inFlight[share] += 1;
      defer(() => {
        target.inFlight[share] -= 1;
        // The receiver may have been closed or replaced since the message was sent.
        if (members.get(message.to) !== target) return;
        if (isCut({ from: sender, to: target }, wires)) return;
        target.receiver.onMessage(message, incarnation);
      });
    },
    async close() {
      leave(self, wires);
      self = undefined;
    },
  };
  return { transport, self: () => self };
}

function discoveryAt(ownAddress: string, self: () => Member | undefined, wires: Wires): Discovery {
  const { dns, defer } = wires;
  return memoryDiscovery({
    ownAddress,
    dns,
    travel: () => new Promise((resolve) => defer(resolve)),
    ownIdentity: () => self()?.receiver.identity,
    isListening: (address) => memberAt(address, wires) !== undefined,
    reach(address) {
      const from = self();
      const to = memberAt(address, wires);
      if (from === undefined || to === undefined) return undefined;
      const isApart = isCut({ from, to }, wires) || isCut({ from: to, to: from }, wires);
      return isApart ? undefined : to.receiver.identity;
    },
  });
}

function memberAt(address: string, { members }: Wires): Member | undefined {
  return [...members.values()].find((member) => member.address === address);
}

/** Removes a member, unless another one has replaced it. */
function leave(member: Member | undefined, { members }: Wires): void {
  if (member === undefined) return;
  const { nodeId } = member.receiver.identity;
  if (members.get(nodeId) === member) members.delete(nodeId);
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

function isCut(link: { readonly from: Member; readonly to: Member }, { cutLinks }: Wires): boolean {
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
function updateLinks(wires: Wires): void {
  const { members, defer } = wires;
  for (const [from, member] of members) {
    const before = member.links;
    member.links = new Map();
    for (const [to, address] of member.peers ?? []) {
      const target = members.get(to);
      if (target === undefined || !maySend(member, target)) continue;
      if (isCut({ from: member, to: target }, wires)) continue;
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

/** The event for a message that is dropped because too many wait. */
export function queueFull(message: Message): TransportEvent {
  return {
    type: "messagesDropped",
    peer: message.to,
    lane: laneOf[message.type],
    count: 1,
    reason: "queueFull",
  };
}
