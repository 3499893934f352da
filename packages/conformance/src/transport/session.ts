// The fixture for the transport suite: a set of nodes on a shared network, each with its own
// address.

import type { TransportIdentity } from "@quorate/contracts";
import { plainCodec } from "../codec/plain-codec.ts";
import { type Check, eventually, type Suite, withDeadline } from "../harness.ts";
import { closeAll } from "../open-stores.ts";
import {
  type TransportConformance,
  type TransportNetwork,
  type TransportPlace,
  whyNoAddresses,
} from "./setup.ts";
import { Sockets } from "./sockets.ts";
import { type Surroundings, TestNode } from "./test-node.ts";
import { withoutUnhandledErrors } from "./unhandled-errors.ts";

export type TransportSuite = Suite<TransportConformance, TransportSession>;

/**
 * Creates the nodes for a single test. Each node ID keeps the same address across restarts unless
 * the test overrides it.
 */
export type TransportSession = {
  /** Adds a node without starting its transport. */
  readonly add: (nodeId: string, place?: Partial<TransportPlace>) => TestNode;
  readonly start: (nodeId: string, identity?: Partial<TransportIdentity>) => Promise<TestNode>;
  /** Starts n1 and n2, and waits until n1 can deliver messages to n2. */
  readonly connect: () => Promise<readonly [TestNode, TestNode]>;
  readonly sockets: Sockets;
};

/** Returns a function that runs a test on a fresh network and cleans up afterwards. */
export function sessionsOf(
  setup: TransportConformance,
): (check: Check<TransportSession>) => Promise<void> {
  const untilDelivered = deliveryWatch();
  return (check) =>
    withoutUnhandledErrors(async () => {
      const network = await setup.newNetwork();
      const sockets = new Sockets();
      const nodes: TestNode[] = [];
      try {
        await sockets.reservePorts();
        await check(createSession({ setup, network, sockets, nodes, untilDelivered }));
      } finally {
        await closeAll(nodes.map((node) => node.transport));
        await sockets.close();
        await network.close?.();
      }
    });
}

function createSession(parts: {
  readonly setup: TransportConformance;
  readonly network: TransportNetwork;
  readonly sockets: Sockets;
  /** Every new node is appended to this list so that the caller can close it. */
  readonly nodes: TestNode[];
  readonly untilDelivered: Surroundings["untilDelivered"];
}): TransportSession {
  const { setup, network, sockets, nodes, untilDelivered } = parts;
  const addresses = new Map<string, string>();
  const startedIds: string[] = [];
  const usualAddress = (nodeId: string): string => {
    return addresses.getOrInsertComputed(nodeId, () => sockets.newAddress());
  };
  const around: Surroundings = {
    untilDelivered,
    addressOf: (nodeId) => (whyNoAddresses(setup) === undefined ? usualAddress(nodeId) : undefined),
    onStarted({ nodeId }) {
      // Don't call `setPeers` when a node restarts, because that could mask a transport that fails
      // to reconnect by itself.
      if (startedIds.includes(nodeId)) return;
      startedIds.push(nodeId);
      for (const node of nodes) node.offerPeers(startedIds);
    },
  };
  const add: TransportSession["add"] = (nodeId, place = {}) => {
    const { address = usualAddress(nodeId), codec = plainCodec() } = place;
    const transport = network.transport(nodeId, { address, codec });
    const node = new TestNode({ nodeId, address, transport }, around);
    nodes.push(node);
    node.offerPeers([...startedIds, nodeId]);
    return node;
  };
  const start: TransportSession["start"] = (nodeId, identity) =>
    withDeadline(
      add(nodeId).start(identity),
      "`start` resolves, which requires any earlier `close` to have released the address",
    );
  const connect: TransportSession["connect"] = async () => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    await n1.reach(n2);
    return [n1, n2];
  };
  return { add, start, connect, sockets };
}

/**
 * Returns a function that waits for a message to be delivered. If the suite's very first delivery
 * fails, all later waits fail immediately. Otherwise a completely broken transport would time out
 * in every test, which would take minutes.
 */
function deliveryWatch(): Surroundings["untilDelivered"] {
  let first: Promise<void> | undefined;
  return async (condition, what, deadlineMs) => {
    if (first !== undefined) await first;
    const delivery = eventually(condition, what, deadlineMs);
    first ??= delivery;
    await delivery;
  };
}
