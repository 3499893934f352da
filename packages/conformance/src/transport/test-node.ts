// A node of the transport suite. It records the messages and events that its transport delivers.

import {
  type Message,
  messageOf,
  type PeerDirectory,
  type Transport,
  type TransportEvent,
  type TransportIdentity,
} from "@quorate/contracts";
import { assertThat, eventually, withDeadline } from "../harness.ts";

/**
 * Heartbeats from this round on are markers, which only show that a connection works. Tests use
 * lower rounds for their own messages.
 */
const firstMarker = 1_000_000;
let nextMarker = firstMarker;

/** The parts of a session that its nodes use. */
export type Surroundings = {
  /** Returns the address of a node for `setPeers`; undefined if the transport needs none. */
  addressOf(nodeId: string): string | undefined;
  onStarted(node: TestNode): void;
  /** Like `eventually`, for a message between two nodes. */
  untilDelivered(condition: () => boolean, what: string): Promise<void>;
};

type Parts = Pick<TestNode, "nodeId" | "address" | "transport">;

export function usualIdentity(nodeId: string): TransportIdentity {
  return { clusterName: "c-1", nodeId, incarnation: `${nodeId}-i` };
}

export class TestNode {
  readonly nodeId: string;
  /** Where the transport was told to listen. */
  readonly address: string;
  readonly transport: Transport;
  readonly messages: Message[] = [];
  /** The sender's incarnation of each message. */
  readonly incarnations: string[] = [];
  readonly events: TransportEvent[] = [];
  /** Called during each delivery; set by tests. */
  onMessage: (message: Message) => void = () => {};
  readonly #around: Surroundings;
  /** True once the test has set the peers. Until then, every started node becomes a peer. */
  #hasChosenPeers = false;

  constructor({ nodeId, address, transport }: Parts, around: Surroundings) {
    this.nodeId = nodeId;
    this.address = address;
    this.transport = transport;
    this.#around = around;
  }

  async start(identity: Partial<TransportIdentity> = {}): Promise<this> {
    await this.transport.start({
      identity: { ...usualIdentity(this.nodeId), ...identity },
      onMessage: (message, incarnation) => {
        this.messages.push(message);
        this.incarnations.push(incarnation);
        this.onMessage(message);
      },
      onEvent: (event) => this.events.push(event),
    });
    this.#around.onStarted(this);
    return this;
  }

  close(): Promise<void> {
    return withDeadline(this.transport.close(), "close resolves while peers are still connected");
  }

  /** Returns the rounds of the received heartbeats, in order of arrival. */
  rounds(): readonly number[] {
    return this.messages.flatMap((message) =>
      message.type === "heartbeatRequest" ? [message.round] : [],
    );
  }

  /** Returns the received messages without the markers. */
  payload(): readonly Message[] {
    return this.messages.filter(
      (message) => message.type !== "heartbeatRequest" || message.round < firstMarker,
    );
  }

  countEvents(type: TransportEvent["type"]): number {
    return this.events.filter((event) => event.type === type).length;
  }

  /** Makes a change, and waits for a new event of this type about the peer. */
  async expectEvent(
    expected: { readonly type: TransportEvent["type"]; readonly peer: string },
    rule: string,
    change: () => unknown,
  ): Promise<void> {
    const known = this.events.length;
    const isExpected = (event: TransportEvent) =>
      event.type === expected.type && "peer" in event && event.peer === expected.peer;
    await change();
    await eventually(() => this.events.slice(known).some(isExpected), rule);
  }

  /** Makes the started nodes the peers, unless the test has chosen others. */
  offerPeers(nodeIds: readonly string[]): void {
    if (!this.#hasChosenPeers) this.#passPeers(this.#directoryOf(nodeIds));
  }

  /** Sets the peers, each with its usual address. */
  setPeers(nodeIds: readonly string[]): void {
    this.#hasChosenPeers = true;
    this.#passPeers(this.#directoryOf(nodeIds));
  }

  /** Sets the peers, each with the given address. */
  setAddresses(addresses: Readonly<Record<string, string | undefined>>): void {
    this.#hasChosenPeers = true;
    this.#passPeers(new Map(Object.entries(addresses)));
  }

  send(message: Message): void {
    assertReturns("send", () => this.transport.send(message));
  }

  /** Sends a message on the control lane for each round. */
  sendHeartbeats(to: string, ...rounds: readonly number[]): void {
    for (const round of rounds) this.send(heartbeat({ from: this.nodeId, to, round }));
  }

  /**
   * Sends markers until one arrives. The connection is then open, and earlier messages have either
   * arrived or been lost. `circumstance` completes the message of a failure.
   */
  async reach(peer: TestNode, circumstance?: string): Promise<void> {
    const first = nextMarker;
    const hasAddress = this.#around.addressOf(peer.nodeId) !== undefined;
    const usual = hasAddress ? "at the address that setPeers gave" : "by its node id";
    const sendAndCheck = (): boolean => {
      this.sendHeartbeats(peer.nodeId, nextMarker);
      nextMarker += 1;
      return peer.rounds().some((round) => round >= first);
    };
    const what = `a message from ${this.nodeId} reaches ${peer.nodeId} ${circumstance ?? usual}`;
    await this.#around.untilDelivered(sendAndCheck, what);
  }

  #directoryOf(nodeIds: readonly string[]): PeerDirectory {
    return new Map(nodeIds.map((nodeId) => [nodeId, this.#around.addressOf(nodeId)]));
  }

  #passPeers(peers: PeerDirectory): void {
    assertReturns("setPeers", () => this.transport.setPeers(peers));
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

function assertReturns(method: string, call: () => void): void {
  try {
    call();
  } catch (cause) {
    const message = `Expected: ${method} never throws, but it threw: ${messageOf(cause)}`;
    throw new Error(message, { cause });
  }
}
