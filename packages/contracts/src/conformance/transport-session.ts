// Starts servers with transports on one network, records the messages that they receive, and sends until a message arrives.

import type { Entry } from "@quorate/core";
import type { Message } from "../message.ts";
import type { Transport, TransportEvent, TransportIdentity, TransportReceiver } from "../transport.ts";
import { assertThat, eventually, skipTest, type TestFramework } from "./harness.ts";

/** A network in which transports find each other by node id. */
export type TransportNetwork = {
  /** Creates a transport without starting it. Called again for the same node id after the previous transport was closed. */
  transport(nodeId: string): Transport;
  /** Called after each test, when all its transports are closed. */
  close?(): Promise<void>;
};

export type TransportConformance = {
  /** Shown in the titles of the tests. */
  readonly name: string;
  /** Creates a network for one test. The suite uses the node ids n1 to n3, and n9, which never starts. */
  newNetwork(): TransportNetwork | Promise<TransportNetwork>;
  /** Bytes of entry data that always fit into one message. Default: `maxMessageBytes` less 4 KiB, at most 8 MiB. */
  readonly largestDataBytes?: number;
  /** Set, with the reason, if the size of messages is not limited. The tests of the limit are then skipped. */
  readonly hasNoSizeLimit?: string;
  /** Set, with the reason, if servers that are refused are not told. A server that was removed while it was away then cannot learn of it. */
  readonly hasNoRefusals?: string;
  /** Sends arbitrary bytes to the address at which a started server listens. */
  readonly sendNoise?: (server: TestServer, bytes: Uint8Array) => Promise<void>;
  /** Counts the open handles of transports, for example sockets. */
  readonly openHandles?: () => number;
};

/** A server with its transport, and all messages and events that it received. */
export class TestServer {
  readonly nodeId: string;
  readonly transport: Transport;
  readonly messages: Message[] = [];
  /** The sender's incarnation of each message. */
  readonly incarnations: string[] = [];
  readonly events: TransportEvent[] = [];
  /** Called during each delivery; set by tests. */
  onMessage: (message: Message) => void = () => {};

  constructor(nodeId: string, transport: Transport) {
    this.nodeId = nodeId;
    this.transport = transport;
  }

  async start(identity: Partial<TransportIdentity>): Promise<void> {
    const receiver: TransportReceiver = {
      identity: { clusterId: "c-1", nodeId: this.nodeId, incarnation: `${this.nodeId}-i`, ...identity },
      onMessage: (message, incarnation) => {
        this.messages.push(message);
        this.incarnations.push(incarnation);
        this.onMessage(message);
      },
      onEvent: (event) => this.events.push(event),
    };
    await this.transport.start(receiver);
  }

  /** Rounds of the heartbeats received, in order of arrival. */
  rounds(): readonly number[] {
    return this.messages.flatMap((message) => (message.type === "heartbeatRequest" ? [message.round] : []));
  }
}

/** The servers of one test. */
export class TransportSession {
  readonly #network: TransportNetwork;
  readonly #servers: TestServer[] = [];
  #round = 1_000_000;

  constructor(network: TransportNetwork) {
    this.#network = network;
  }

  /** Adds a server without starting its transport. */
  add(nodeId: string): TestServer {
    const server = new TestServer(nodeId, this.#network.transport(nodeId));
    this.#servers.push(server);
    return server;
  }

  async start(nodeId: string, identity: Partial<TransportIdentity> = {}): Promise<TestServer> {
    const server = this.add(nodeId);
    await server.start(identity);
    return server;
  }

  /** Sends markers until one arrives. The connection is then open, and messages sent earlier have arrived or are lost. */
  async untilDelivered(from: TestServer, to: TestServer): Promise<void> {
    const first = this.#round + 1;
    const what = `a message from ${from.nodeId} to ${to.nodeId}`;
    await eventually(() => {
      this.#round += 1;
      from.transport.send(heartbeat({ from: from.nodeId, to: to.nodeId, round: this.#round }));
      return to.rounds().some((round) => round >= first);
    }, what);
  }

  async close(): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.transport.close()));
    await this.#network.close?.();
  }
}

/** Declares a test with a session, which is closed after the test. */
export function sessionTest(
  framework: TestFramework,
  options: TransportConformance,
  law: {
    readonly title: string;
    readonly skipReason?: string | undefined;
    readonly body: (session: TransportSession) => Promise<void>;
  },
): void {
  if (law.skipReason !== undefined) return skipTest(framework, { title: law.title, reason: law.skipReason });
  framework.test(law.title, async () => {
    const session = new TransportSession(await options.newNetwork());
    try {
      await law.body(session);
    } finally {
      await session.close();
    }
  });
}

/** Creates a message for the control lane. Tests may use rounds below 1,000,000; higher ones are markers. */
export function heartbeat(facts: { readonly from: string; readonly to: string; readonly round: number }): Message {
  return { type: "heartbeatRequest", term: 3, commitIndex: 5, ...facts };
}

/** Creates a message for the append lane with one entry of `dataBytes` bytes. */
export function append(facts: { readonly from: string; readonly to: string; readonly dataBytes: number }): Message {
  const data = new Uint8Array(facts.dataBytes).map((_byte, position) => (position * 31) % 251);
  const entry: Entry = { index: 10, term: 3, kind: "command", data };
  const { from, to } = facts;
  return {
    type: "appendRequest",
    from,
    to,
    term: 3,
    prevLogIndex: 9,
    prevLogTerm: 3,
    entries: [entry],
    leaderCommit: 5,
  };
}

/** Creates a message for the snapshot lane. */
export function snapshotChunk(facts: { readonly from: string; readonly to: string }): Message {
  const data = new Uint8Array([1, 2, 3, 250, 255]);
  return {
    type: "snapshotRequest",
    ...facts,
    term: 3,
    lastIncludedIndex: 9,
    lastIncludedTerm: 2,
    configuration: new Uint8Array([7]),
    sizeBytes: 5,
    checksum: 77,
    offsetBytes: 0,
    data,
  };
}

/** Fails if a server received any message but markers. */
export function assertOnlyMarkers(server: TestServer, what: string): void {
  assertThat(
    server.rounds().length === server.messages.length && server.rounds().every((round) => round >= 1_000_000),
    what,
  );
}
