// Tests how a transport copes with losing its broker, or any other connection that the relay in
// broken-connections.ts can't reach. A broker forgets a client's subscriptions when it disconnects,
// so a transport that reconnects without resubscribing never receives another message.

import type { TransportEvent } from "@quorate/contracts";
import { eventually, withDeadline } from "../harness.ts";
import { findNodes } from "./broker-discovery.ts";
import { ClientSockets } from "./client-sockets.ts";
import { assertBoundedQueue } from "./queues.ts";
import { sessionsOf, type TransportSession, type TransportSuite } from "./session.ts";
import { type TransportConformance, whyNoAddresses, whyNoTcp } from "./setup.ts";
import type { TestNode } from "./test-node.ts";

/** Long enough to catch a client that gives up after a few quick attempts. */
const OUTAGE_MS = 2000;
/** Longer than the usual deadline, because client libraries can back off for several seconds. */
const RECOVERY_MS = 10_000;

const NO_SOCKETS =
  "The suite didn't see the transport open a `node:net` socket, so it couldn't cause an outage.\n" +
  "To check this yourself, restart the broker or interrupt the network.";

/** Two connected nodes, with functions to start and end a network outage. */
type Outage = {
  readonly n1: TestNode;
  readonly n2: TestNode;
  /** Breaks the connections, and waits for the nodes to report it if they use a broker. */
  readonly begin: () => Promise<void>;
  /** Allows connections again, and waits for the nodes to report it if they use a broker. */
  readonly end: () => Promise<void>;
};

/** Whether an outage affects both nodes, or leaves n2 connected if that's possible. */
type Extent = "both nodes" | "n1";

export function declareOutages(suite: TransportSuite): void {
  const { options } = suite;
  if (whyNoTcp(options) === undefined) return;
  const law = (title: string, extent: Extent, check: (outage: Outage) => Promise<void>): void =>
    suite.testUnless(options.hasNoWire)(title, async () => {
      const hasSockets = await withOutage(options, extent, check);
      if (!hasSockets) suite.notChecked(`whether it ${title}.\n${NO_SOCKETS}`);
    });

  law("reconnects and resubscribes after every outage", "both nodes", async (outage) => {
    const { n1, n2, begin, end } = outage;
    const when = "after an outage (the transport must reconnect and renew its subscriptions)";
    await begin();
    await end();
    await n1.reach(n2, when, RECOVERY_MS);
    await begin();
    await new Promise((resolve) => {
      setTimeout(resolve, OUTAGE_MS);
    });
    await end();
    await n2.reach(n1, when, RECOVERY_MS);
    await n1.reach(n2, when, RECOVERY_MS);
    if (options.usesBroker === true) await findNodes(n1, 2);
  });

  // Keep n2 subscribed. Otherwise the broker could discard n1's backlog before we can count it.
  law("limits the send queue during an outage", "n1", async ({ n1, n2, begin, end }) => {
    await begin();
    await assertBoundedQueue(n1, async () => {
      await end();
      await n1.reach(n2, "after an outage", RECOVERY_MS);
      return n2;
    });
  });

  law("can be closed during an outage", "n1", async ({ n1, begin }) => {
    await begin();
    n1.sendHeartbeats("n2", 1);
    await withDeadline(n1.transport.close(), "`close` doesn't wait for the connection to return");
  });
}

/** Runs `check` on a new network. Returns false instead if there aren't any sockets to cut. */
async function withOutage(
  options: TransportConformance,
  extent: Extent,
  check: (outage: Outage) => Promise<void>,
): Promise<boolean> {
  const sockets = new ClientSockets();
  let hasSockets = false;
  const run = async ({ start }: TransportSession): Promise<void> => {
    const ofNetwork = sockets.open;
    const n2 = await start("n2");
    const beforeN1 = sockets.open;
    const n1 = await start("n1");
    await n1.reach(n2);
    hasSockets = sockets.open.length > 0;
    if (!hasSockets) return;
    // Leave earlier connections alone, since they belong to the test setup or to n2. The exception
    // is when the transports didn't open any of their own, and so must be sharing an earlier one.
    const earlier = extent === "n1" ? beforeN1 : ofNetwork;
    const hasOwnSockets = sockets.open.some((socket) => !earlier.includes(socket));
    const spared = hasOwnSockets ? earlier : [];
    const affected = extent === "n1" ? [n1] : [n1, n2];
    const reporters = hasBroker(options) ? affected : [];
    const begin = () => expectFromEach(reporters, "brokerDisconnected", () => sockets.cut(spared));
    const end = () => expectFromEach(reporters, "brokerConnected", () => sockets.restore());
    try {
      await check({ n1, n2, begin, end });
    } finally {
      sockets.restore();
    }
  };
  await sockets.track(() => sessionsOf(options)(run));
  return hasSockets;
}

/** A transport that has neither addresses nor connections for its peers must be using a broker. */
function hasBroker(options: TransportConformance): boolean {
  return whyNoAddresses(options) !== undefined && options.hasNoPeerLinks !== undefined;
}

/** Calls `change`, then waits for each node to emit a new event of the given type. */
async function expectFromEach(
  nodes: readonly TestNode[],
  type: TransportEvent["type"],
  change: () => void,
): Promise<void> {
  const before = nodes.map((node) => node.countEvents(type));
  change();
  await eventually(
    () => nodes.every((node, at) => node.countEvents(type) !== before[at]),
    `the transport emits \`${type}\` for every outage. It must keep reconnecting and then ` +
      "resubscribe, even if it has nothing to send",
    RECOVERY_MS,
  );
}
