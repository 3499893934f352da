// Delivers messages between servers of one process by reference. A short, correct transport to copy, with links that tests
// can cut.

import type {
  Message,
  PeerDirectory,
  Transport,
  TransportEvent,
  TransportReceiver,
} from "@quorate/contracts";
import { QuorateError } from "@quorate/contracts";
import { check, laneOf, shape } from "@quorate/contracts/adapter-kit";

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

/** One direction of a connection between two servers. */
export type MemoryLink = { readonly from: string; readonly to: string };

/** The servers of one process that can reach each other. */
export type MemoryNetwork = {
  /** A transport for this server, which refuses others (`QUORATE_NODE_MISMATCH`). It joins the network at `start` and takes the place of an earlier one of that name. */
  transport(nodeId: string): Transport;
  /** Drops everything sent in this direction from now on, and what is under way. */
  cut(link: MemoryLink): void;
  /** Repairs all links. */
  heal(): void;
};

/** The state that the members of one network share. */
type Wires = Required<MemoryNetworkOptions> & {
  readonly members: Map<string, Member>;
  readonly cutLinks: Set<string>;
};

/** A started transport. */
type Member = {
  readonly receiver: TransportReceiver;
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
  const wires: Wires = { members: new Map(), cutLinks: new Set(), defer, maxInFlight };
  return {
    transport: (nodeId) => memoryTransport(nodeId, wires),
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

function memoryTransport(nodeId: string, wires: Wires): Transport {
  check(shape.text, {
    name: "nodeId",
    value: nodeId,
    hint: "Give the id of the node that will use the transport.",
  });
  const { members, cutLinks, defer, maxInFlight } = wires;
  let peers: PeerDirectory | undefined;
  let self: Member | undefined;

  return {
    maxMessageBytes: Number.MAX_SAFE_INTEGER,
    async start(receiver) {
      if (receiver.identity.nodeId !== nodeId) throw otherNode(nodeId, receiver.identity.nodeId);
      self = { receiver, peers, links: new Map(), inFlight: { fromPeers: 0, fromOthers: 0 } };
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
      const target = members.get(message.to);
      if (self === undefined || target === undefined || !maySend(self, target)) return;
      const { incarnation } = self.receiver.identity;
      const share = target.peers?.has(nodeId) === false ? "fromOthers" : "fromPeers";
      if (target.inFlight[share] >= maxInFlight) return self.receiver.onEvent(queueFull(message));
      target.inFlight[share] += 1;
      defer(() => {
        target.inFlight[share] -= 1;
        // The receiver may have been closed or replaced since the message was sent.
        if (cutLinks.has(linkKey(message)) || members.get(message.to) !== target) return;
        target.receiver.onMessage(message, incarnation);
      });
    },
    async close() {
      if (members.get(nodeId) === self) members.delete(nodeId);
      self = undefined;
    },
  };
}

function maySend(sender: Member, target: Member): boolean {
  const from = sender.receiver.identity;
  const to = target.receiver.identity;
  const isPeer = sender.peers?.has(to.nodeId) ?? true;
  return isPeer && from.nodeId !== to.nodeId && from.clusterName === to.clusterName;
}

/** Reports `peerConnected` for each link that is new, was cut, or has another target or address. */
function updateLinks({ members, cutLinks, defer }: Wires): void {
  for (const [from, member] of members) {
    const before = member.links;
    member.links = new Map();
    for (const [to, address] of member.peers ?? []) {
      const target = members.get(to);
      if (target === undefined || !maySend(member, target)) continue;
      if (cutLinks.has(linkKey({ from, to }))) continue;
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
