// The fixture of the transport suite: nodes on one network, which record the messages and events
// that they receive.

import type { Message, Transport, TransportEvent, TransportIdentity } from "@quorate/contracts";
import { assertThat, type Check, eventually } from "../harness.ts";
import { closeAll } from "../open-stores.ts";

/** A network in which transports find each other by node id. */
export type TransportNetwork = {
  /**
   * Creates a transport without starting it. May be called again for the same node id, even while
   * the previous transport runs. Messages to that id must then reach the new transport.
   */
  transport(nodeId: string): Transport;
  /** Called after each test, when all its transports are closed. */
  close?(): Promise<void>;
};

export type TransportConformance = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /**
   * Creates a network for one test. The suite uses the node ids n1 to n3, and n9, which never
   * starts.
   */
  newNetwork(): TransportNetwork | Promise<TransportNetwork>;
  /**
   * The size of entry data that always fits into one message. Default: `maxMessageBytes` minus 4
   * KiB, at most 8 MiB.
   */
  readonly largestDataBytes?: number;
  /**
   * The reason why the size of messages is unlimited. If it is set, the cases of limits are
   * listed as not applicable.
   */
  readonly hasNoSizeLimit?: string;
  /**
   * The reason why the transport has no connections to peers. If it is set, the case of
   * `peerConnected` is listed as not applicable.
   */
  readonly hasNoPeerLinks?: string;
  /** Sends arbitrary bytes to the address at which a started node listens. */
  readonly sendNoise?: (node: TestNode, bytes: Uint8Array) => Promise<void>;
  /**
   * Returns the address (`host:port`) of a started node. Required with `discovery`, unless
   * `usesBroker` is set.
   */
  readonly addressOf?: (node: TestNode) => string;
  /** True for a transport with `usesBroker`. It selects the cases of discovery through a broker. */
  readonly usesBroker?: boolean;
  /** Counts the open handles of transports, for example sockets. */
  readonly openHandles?: () => number;
};

/**
 * Heartbeats from this round on are markers, which only show that a connection works. Tests use
 * lower rounds for their own messages.
 */
const firstMarker = 1_000_000;
let nextMarker = firstMarker;

/** A node with its transport, and all messages and events that it received. */
export class TestNode {
  readonly nodeId: string;
  readonly transport: Transport;
  /** @internal */
  readonly messages: Message[] = [];
  /**
   * The sender's incarnation of each message.
   *
   * @internal
   */
  readonly incarnations: string[] = [];
  /** @internal */
  readonly events: TransportEvent[] = [];
  /**
   * Called during each delivery; set by tests.
   *
   * @internal
   */
  onMessage: (message: Message) => void = () => {};

  /** @internal */
  constructor(nodeId: string, transport: Transport) {
    this.nodeId = nodeId;
    this.transport = transport;
  }

  /** @internal */
  async start(identity: Partial<TransportIdentity> = {}): Promise<this> {
    await this.transport.start({
      identity: {
        clusterName: "c-1",
        nodeId: this.nodeId,
        incarnation: `${this.nodeId}-i`,
        ...identity,
      },
      onMessage: (message, incarnation) => {
        this.messages.push(message);
        this.incarnations.push(incarnation);
        this.onMessage(message);
      },
      onEvent: (event) => this.events.push(event),
    });
    return this;
  }

  /**
   * Returns the rounds of the received heartbeats, in order of arrival.
   *
   * @internal
   */
  rounds(): readonly number[] {
    return this.messages.flatMap((message) =>
      message.type === "heartbeatRequest" ? [message.round] : [],
    );
  }

  /**
   * Returns the received messages without the markers.
   *
   * @internal
   */
  payload(): readonly Message[] {
    return this.messages.filter(
      (message) => message.type !== "heartbeatRequest" || message.round < firstMarker,
    );
  }

  /** @internal */
  setPeers(nodeIds: readonly string[]): void {
    this.transport.setPeers(new Map(nodeIds.map((nodeId) => [nodeId, undefined])));
  }

  /**
   * Sends a message on the control lane for each round.
   *
   * @internal
   */
  sendHeartbeats(to: string, ...rounds: readonly number[]): void {
    for (const round of rounds) this.transport.send(heartbeat({ from: this.nodeId, to, round }));
  }

  /**
   * Sends markers until one arrives. The connection is then open, and earlier messages have either
   * arrived or been lost.
   *
   * @internal
   */
  async reach(peer: TestNode): Promise<void> {
    const first = nextMarker;
    await eventually(() => {
      this.sendHeartbeats(peer.nodeId, nextMarker);
      nextMarker += 1;
      return peer.rounds().some((round) => round >= first);
    }, `a message from ${this.nodeId} to ${peer.nodeId}`);
  }
}

/** Creates the nodes of one test. */
export type TransportSession = {
  /** Adds a node without starting its transport. */
  readonly add: (nodeId: string) => TestNode;
  readonly start: (nodeId: string, identity?: Partial<TransportIdentity>) => Promise<TestNode>;
  /** Starts n1 and n2, and waits until n1 reaches n2. */
  readonly connect: () => Promise<readonly [TestNode, TestNode]>;
};

/** Runs the check on a new network, and closes everything afterwards. */
export async function withNetwork(
  options: TransportConformance,
  check: Check<TransportSession>,
): Promise<void> {
  const network = await options.newNetwork();
  const nodes: TestNode[] = [];
  const add = (nodeId: string): TestNode => {
    const node = new TestNode(nodeId, network.transport(nodeId));
    nodes.push(node);
    return node;
  };
  const start: TransportSession["start"] = (nodeId, identity) => add(nodeId).start(identity);
  const connect: TransportSession["connect"] = async () => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    await n1.reach(n2);
    return [n1, n2];
  };
  try {
    await check({ add, start, connect });
  } finally {
    await closeAll(nodes.map((node) => node.transport));
    await network.close?.();
  }
}

/** Creates a message for the control lane. */
export function heartbeat(details: {
  readonly from: string;
  readonly to: string;
  readonly round: number;
}): Message {
  return { type: "heartbeatRequest", term: 3, commitIndex: 5, ...details };
}

/** Fails if a node received any message but markers. */
export function assertOnlyMarkers(node: TestNode, expectation: string): void {
  assertThat(node.payload().length === 0, expectation);
}
