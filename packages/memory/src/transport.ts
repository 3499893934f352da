// Delivers messages between servers of one process by reference. A short, correct transport to copy, with links that tests
// can cut.

import type { Message, Transport, TransportEvent, TransportReceiver } from "@quorate/contracts";
import { QuorateError } from "@quorate/contracts";
import { check, laneOf, shape } from "@quorate/contracts/adapter-kit";

/** How a network in memory delivers. */
export type MemoryNetworkOptions = {
  /** Runs a delivery soon, never inside the call. Default `queueMicrotask`; a test may collect and order deliveries. */
  readonly defer?: (deliver: () => void) => void;
  /** Messages under way to one server; more are dropped. Default 10,000, at least 1. */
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

/** The arguments of the latest `setPeers`. Before the first call, every server is a peer. */
type Peers = { ids?: ReadonlySet<string>; configurationIndex?: number | undefined };

type Member = { readonly receiver: TransportReceiver; readonly peers: Peers; inFlight: number };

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
    cut: (link) => wires.cutLinks.add(linkKey(link)),
    heal: () => wires.cutLinks.clear(),
  };
}

function memoryTransport(
  nodeId: string,
  { members, cutLinks, defer, maxInFlight }: Wires,
): Transport {
  check(shape.text, {
    name: "nodeId",
    value: nodeId,
    hint: "Give the id of the node that will use the transport.",
  });
  const peers: Peers = {};
  /** The reported refusals: the configuration index by peer. */
  const refusals = new Map<string, number>();
  let self: Member | undefined;

  const onRefused = (peer: string, { configurationIndex }: Peers): void => {
    const isCut = cutLinks.has(linkKey({ from: peer, to: nodeId }));
    if (isCut || configurationIndex === undefined || refusals.get(peer) === configurationIndex)
      return;
    refusals.set(peer, configurationIndex);
    const detail = `${nodeId} is not among the peers of ${peer}`;
    self?.receiver.onEvent({
      type: "peerUnreachable",
      peer,
      code: "QUORATE_PEER_UNKNOWN",
      detail,
      configurationIndex,
    });
  };

  return {
    maxMessageBytes: Number.MAX_SAFE_INTEGER,
    async start(receiver) {
      if (receiver.identity.nodeId !== nodeId) throw otherNode(nodeId, receiver.identity.nodeId);
      self = { receiver, peers, inFlight: 0 };
      members.set(nodeId, self);
    },
    setPeers(directory, configurationIndex) {
      peers.ids = new Set(directory.keys());
      peers.configurationIndex = configurationIndex;
    },
    send(message) {
      const target = members.get(message.to);
      if (self === undefined || target === undefined || message.to === nodeId) return;
      const { clusterName, incarnation } = self.receiver.identity;
      if (
        peers.ids?.has(message.to) === false ||
        clusterName !== target.receiver.identity.clusterName
      )
        return;
      if (target.inFlight >= maxInFlight) return self.receiver.onEvent(queueFull(message));
      target.inFlight += 1;
      defer(() => {
        target.inFlight -= 1;
        // The receiver may have been closed or replaced since: then it is no longer the member of that name.
        if (cutLinks.has(linkKey(message)) || members.get(message.to) !== target) return;
        if (target.peers.ids?.has(message.from) === false) onRefused(message.to, target.peers);
        else target.receiver.onMessage(message, incarnation);
      });
    },
    async close() {
      if (members.get(nodeId) === self) members.delete(nodeId);
      self = undefined;
    },
  };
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
