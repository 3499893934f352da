// A stand-in for a node in the transport suite, which records the messages and events that its
// transport delivers.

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
 * Heartbeats with this round number or higher are *markers*, which are only used to probe whether a
 * connection works. Tests use lower round numbers for their own messages.
 */
const firstMarker = 1_000_000;
let nextMarker = firstMarker;

/** The parts of the session that a `TestNode` depends on. */
export type Surroundings = {
  /**
   * Returns the address to pass to `setPeers` for a node, or undefined if the transport doesn't use
   * addresses.
   */
  addressOf(nodeId: string): string | undefined;
  onStarted(node: TestNode): void;
  /**
   * Like `eventually`, but fails immediately if the transport couldn't deliver the suite's first
   * message.
   */
  untilDelivered(condition: () => boolean, what: string, deadlineMs?: number): Promise<void>;
};

type Parts = Pick<TestNode, "nodeId" | "address" | "transport">;

export function usualIdentity(nodeId: string): TransportIdentity {
  return { clusterName: "c-1", nodeId, incarnation: `${nodeId}-i` };
}

export class TestNode {
  readonly nodeId: string;
  /** The address that the transport was told to listen on. */
  readonly address: string;
  readonly transport: Transport;
  readonly messages: Message[] = [];
  /** The sender's incarnation for each entry in `messages`. */
  readonly incarnations: string[] = [];
  readonly events: TransportEvent[] = [];
  /** A hook that tests can set to run code during each delivery. */
  onMessage: (message: Message) => void = () => {};
  readonly #around: Surroundings;
  /**
   * True once the test has set the peers explicitly. Until then, every node that starts is added as
   * a peer automatically.
   */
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
    return withDeadline(
      this.transport.close(),
      "`close` resolves even though peers are still connected",
    );
  }

  /** Returns the round numbers of the heartbeats received so far, in arrival order. */
  rounds(): readonly number[] {
    return this.messages.flatMap((message) =>
      message.type === "heartbeatRequest" ? [message.round] : [],
    );
  }

  /** Returns the messages received so far, excluding markers. */
  payload(): readonly Message[] {
    return this.messages.filter(
      (message) => message.type !== "heartbeatRequest" || message.round < firstMarker,
    );
  }

  countEvents(type: TransportEvent["type"]): number {
    return this.events.filter((event) => event.type === type).length;
  }

  /** Calls `change`, then waits for a new event with the expected type and peer. */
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

  /** Sets the default peers, unless the test has already chosen its own. */
  offerPeers(nodeIds: readonly string[]): void {
    if (!this.#hasChosenPeers) this.#passPeers(this.#directoryOf(nodeIds));
  }

  /** Sets the peers, using their default addresses. */
  setPeers(nodeIds: readonly string[]): void {
    this.#hasChosenPeers = true;
    this.#passPeers(this.#directoryOf(nodeIds));
  }

  /** Sets the peers, using the given addresses. */
  setAddresses(addresses: Readonly<Record<string, string | undefined>>): void {
    this.#hasChosenPeers = true;
    this.#passPeers(new Map(Object.entries(addresses)));
  }

  send(message: Message): void {
    assertReturns("send", () => this.transport.send(message));
  }

  /** Sends one heartbeat per round on the control lane. */
  sendHeartbeats(to: string, ...rounds: readonly number[]): void {
    for (const round of rounds) this.send(heartbeat({ from: this.nodeId, to, round }));
  }

  /**
   * Sends markers to `peer` until one arrives. At that point the connection is known to be open,
   * and any earlier messages have either been delivered or lost. `circumstance` is appended to the
   * failure message.
   */
  async reach(peer: TestNode, circumstance?: string, deadlineMs?: number): Promise<void> {
    const first = nextMarker;
    const hasAddress = this.#around.addressOf(peer.nodeId) !== undefined;
    const usual = hasAddress ? "at the address passed to `setPeers`" : "by node ID";
    const sendAndCheck = (): boolean => {
      this.sendHeartbeats(peer.nodeId, nextMarker);
      nextMarker += 1;
      return peer.rounds().some((round) => round >= first);
    };
    const what = `a message from "${this.nodeId}" reaches "${peer.nodeId}" ${circumstance ?? usual}`;
    await this.#around.untilDelivered(sendAndCheck, what, deadlineMs);
  }

  #directoryOf(nodeIds: readonly string[]): PeerDirectory {
    return new Map(nodeIds.map((nodeId) => [nodeId, this.#around.addressOf(nodeId)]));
  }

  #passPeers(peers: PeerDirectory): void {
    assertReturns("setPeers", () => this.transport.setPeers(peers));
  }
}

/** Creates a heartbeat request, which travels on the control lane. */
export function heartbeat(details: {
  readonly from: string;
  readonly to: string;
  readonly round: number;
}): Message {
  return { type: "heartbeatRequest", term: 3, commitIndex: 5, ...details };
}

/** Asserts that the node hasn't received any messages other than markers. */
export function assertOnlyMarkers(node: TestNode, expectation: string): void {
  assertThat(node.payload().length === 0, expectation);
}

function assertReturns(method: string, call: () => void): void {
  try {
    call();
  } catch (cause) {
    const message = `Expected: \`${method}\` never throws, but it threw: ${messageOf(cause)}`;
    throw new Error(message, { cause });
  }
}
