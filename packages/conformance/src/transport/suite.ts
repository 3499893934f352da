// The conformance suite for `Transport` adapters. A transport is allowed to drop and reorder
// messages, but it must deliver all of them when there are no failures. It must never modify a
// message or deliver it to the wrong node.

import type { Message } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { measureCapacity } from "@quorate/contracts/internal";
import { fullMessages } from "../codec/full-messages.ts";
import { plainCodec } from "../codec/plain-codec.ts";
import { appendRequest } from "../codec/sample-envelopes.ts";
import {
  assertEqual,
  assertThat,
  declareSuite,
  eventually,
  range,
  type TestFramework,
  withDeadline,
} from "../harness.ts";
import { listManualChecks } from "../manual-checks.ts";
import { declareAddressBook } from "./address-book.ts";
import { declareAddresses } from "./addresses.ts";
import { declareBrokenConnections } from "./broken-connections.ts";
import { declareBrokerDiscovery } from "./broker-discovery.ts";
import { declareDiscovery } from "./discovery.ts";
import { declareForeignData } from "./foreign-data.ts";
import { connected, declareLinks } from "./links.ts";
import { declareOutages } from "./outages.ts";
import {
  assertBoundedQueue,
  countLarge,
  entryBytes,
  openAppendLane,
  untilDropped,
} from "./queues.ts";
import { sessionsOf, type TransportSuite } from "./session.ts";
import { type TransportConformance, whyNoTcp } from "./setup.ts";
import { countTcpHandles } from "./sockets.ts";
import { assertOnlyMarkers, heartbeat, type TestNode, usualIdentity } from "./test-node.ts";

/**
 * Registers the tests that every `Transport` must pass. The tests use ports 9000 to 9999 on
 * 127.0.0.1. Any uncaught exception or unhandled rejection fails the test that's running at the
 * time.
 *
 * @category Start here
 * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if a `hasNo…` option is set to anything other
 *   than a string giving the reason.
 * @example
 * transportConformance({ describe, test }, {
 *   name: "my transport",
 *   newNetwork: () => ({
 *     transport: (_nodeId, { address, codec }) => myTransport({ codec })(address),
 *   }),
 * });
 */
export function transportConformance(
  framework: TestFramework,
  options: TransportConformance,
): void {
  checkArgument(setupSchema, "options", options);
  const inSession = sessionsOf(options);
  declareSuite(framework, { port: "transport", options, inSession }, (suite) => {
    suite.group("delivery", () => declareDelivery(suite));
    suite.group("size", () => declareSize(suite));
    suite.group("lifecycle", () => declareLifetime(suite));
    suite.group("peers", () => declarePeers(suite));
    suite.group("stress", () => declareStress(suite));
    suite.group("peer list", () => declareAddressBook(suite));
    suite.group("addresses", () => declareAddresses(suite));
    suite.group("connections", () => declareLinks(suite));
    suite.group("broken connections", () => declareBrokenConnections(suite));
    suite.group("outages", () => declareOutages(suite));
    suite.group("invalid data", () => declareForeignData(suite));
    const declare = options.usesBroker === true ? declareBrokerDiscovery : declareDiscovery;
    suite.group("discovery", () => declare(suite));
    listManualChecks(suite, "transport");
    if (options.hasNoWire === undefined) suite.notChecked(DEAD_HOST);
  });
}

const DEAD_HOST =
  "a remote host that loses power. Connections to it never close by themselves, so use pings\n" +
  "or TCP keep-alive. To check this yourself, drop the host's packets with a firewall and\n" +
  "confirm that the transport reports the disconnection.";

const optionalReason = schema.optional(schema.text);
const setupSchema = schema.object({
  hasNoSizeLimit: optionalReason,
  hasNoPeerLinks: optionalReason,
  hasNoAddresses: optionalReason,
  hasNoTcp: optionalReason,
  hasNoWire: optionalReason,
});

const snapshotChunk: Message = {
  type: "snapshotRequest",
  from: "n1",
  to: "n2",
  term: 3,
  lastIncludedIndex: 9,
  lastIncludedTerm: 2,
  configuration: Uint8Array.of(7),
  sizeBytes: 5,
  checksum: 77,
  offsetBytes: 0,
  data: Uint8Array.of(1, 2, 3, 250, 255),
  sequence: 9,
};

function declareDelivery({ law, lawUnless, options }: TransportSuite): void {
  law("delivers messages in both directions", async ({ connect }) => {
    const [n1, n2] = await connect();
    await n2.reach(n1);
  });

  law("delivers messages unchanged on every lane", async ({ connect }) => {
    const [n1, n2] = await connect();
    await openAppendLane(n1, n2);
    // Keep resending, because the snapshot lane may drop messages until it's connected.
    await eventually(() => {
      n1.send(snapshotChunk);
      return n2.messages.some((message) => message.type === "snapshotRequest");
    }, "a message arrives on the snapshot lane");
    n2.messages.splice(0);
    const sent = [appendRequest(300), heartbeat({ from: "n1", to: "n2", round: 7 }), snapshotChunk];
    for (const message of sent) n1.send(message);
    const arrived = () => sent.map((message) => findLike(n2, message));
    await eventually(() => !arrived().includes(undefined), "all messages arrive");
    assertEqual(arrived(), sent, "the received messages");
  });

  law("reports the sender's incarnation with every message", async ({ start }) => {
    const n1 = await start("n1", { incarnation: "first store" });
    const n2 = await start("n2");
    await n1.reach(n2);
    assertEqual(
      [...new Set(n2.incarnations)],
      ["first store"],
      "the incarnations reported with the received messages",
    );
  });

  law(
    "delivers every message exactly once, in any order, when there are no failures",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      for (const round of range(1, 2000)) {
        n1.sendHeartbeats("n2", round);
        if (round % 200 === 0) await n1.reach(n2);
      }
      await eventually(() => n2.payload().length >= 2000, "all 2,000 messages arrive");
      const inOrder = n2.rounds().toSorted((left, right) => left - right);
      assertEqual(
        inOrder.slice(0, n2.payload().length),
        range(1, 2000),
        "the heartbeat rounds that arrived",
      );
    },
  );

  // Connectionless transports are exempt, because a burst can overflow the receiver's socket
  // buffer.
  const burstLaw = lawUnless(options.hasNoPeerLinks);
  burstLaw("delivers the end of a burst without waiting for more traffic", async ({ connect }) => {
    const [n1, n2] = await connect();
    n1.sendHeartbeats("n2", ...range(1, 5000));
    await eventually(
      () => n2.payload().length === 5000 || n1.countEvents("messagesDropped") > 0,
      "the receiver delivers every message it has read, even if no more data arrives",
    );
  });

  law("never delivers a message synchronously from send()", async ({ connect }) => {
    const [n1, n2] = await connect();
    const known = n2.messages.length;
    n1.sendHeartbeats("n2", 1);
    assertThat(
      n2.messages.length === known,
      "the receiver's `onMessage` isn't called until `send` has returned",
    );
    await eventually(() => n2.rounds().includes(1), "the message arrives");
  });

  law("allows send() to be called from onMessage", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    n2.onMessage = () => n2.sendHeartbeats("n1", 1);
    await eventually(() => {
      n1.sendHeartbeats("n2", 1);
      return n1.rounds().includes(1);
    }, "the response arrives");
  });
}

function declareSize({ law, lawUnless, options }: TransportSuite): void {
  law(
    "delivers a message of the declared maximum size, followed by control messages",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      const large = appendRequest(
        options.largestDataBytes ?? Math.min(n1.transport.maxMessageBytes - 4096, 8 * 2 ** 20),
      );
      await openAppendLane(n1, n2);
      n1.send(large);
      await n1.reach(n2);
      await eventually(
        () => findLike(n2, large) !== undefined,
        "the large message arrives",
        10_000,
      );
      assertEqual(findLike(n2, large), large, "the large message");
    },
  );

  const limitLaw = lawUnless(options.hasNoSizeLimit);
  limitLaw(
    "drops and reports an oversized message, then delivers the next one",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      await openAppendLane(n1, n2);
      n1.send(appendRequest(n1.transport.maxMessageBytes + 1));
      await untilDropped(n1, "tooLarge");
      await n1.reach(n2);
      await openAppendLane(n1, n2);
      assertThat(countLarge(n2) === 0, "the oversized message isn't delivered");
    },
  );

  const hasOwnSize =
    options.largestDataBytes === undefined ? undefined : "the `largestDataBytes` option is set";
  const exactLaw = lawUnless(options.hasNoSizeLimit ?? hasOwnSize);
  exactLaw("delivers a message of exactly maxMessageBytes", async ({ connect }) => {
    const [n1, n2] = await connect();
    const largest = largestMessage(n1);
    await openAppendLane(n1, n2);
    n1.send(largest);
    const rule = "both the sender and the receiver accept a message of exactly `maxMessageBytes`";
    await eventually(() => findLike(n2, largest) !== undefined, rule, 10_000);
  });

  limitLaw(
    "exposes its codec and delivers the largest messages a node can build with it",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      assertThat(
        n1.transport.codec !== undefined,
        "the transport has a `codec` property, which the node needs to reject commands that " +
          "won't fit",
      );
      const capacity = measureCapacity(n1.transport, 100_000);
      const content = new Uint8Array(capacity.dataBytes).fill(255);
      await openAppendLane(n1, n2);
      for (const [what, message] of fullMessages(capacity, content)) {
        const count = () => n2.messages.filter(({ type }) => type === message.type).length;
        const before = count();
        n1.transport.send(message);
        await eventually(() => count() > before, `${what} arrives`, 10_000);
      }
    },
  );
}

function declareLifetime({ law }: TransportSuite): void {
  law("ignores messages sent before start()", async ({ add, start }) => {
    const n2 = await start("n2");
    const n1 = add("n1");
    n1.sendHeartbeats("n2", 1);
    await n1.start();
    await n1.reach(n2);
    assertOnlyMarkers(n2, "messages sent before `start` aren't delivered");
  });

  law("doesn't send or deliver messages after close()", async ({ connect, start }) => {
    const [n1, n2] = await connect();
    const n3 = await start("n3");
    await n3.reach(n1);
    await n1.close();
    const received = () => ({ messages: n1.messages.length, events: n1.events.length });
    const known = received();
    n1.sendHeartbeats("n2", 1);
    n3.sendHeartbeats("n1", ...range(1, 50));
    await n3.reach(n2);
    assertOnlyMarkers(n2, "messages sent after `close` aren't delivered");
    assertEqual(received(), known, "the message and event counts after `close`");
  });

  law(
    "close() can be called repeatedly, concurrently or before start()",
    async ({ add, start }) => {
      const n1 = await start("n1");
      const n2 = add("n2");
      const closing = [n1, n1, n2, n2].map(({ transport }) => transport.close());
      await withDeadline(Promise.all(closing), "all four calls to `close` resolve");
      await withDeadline(
        n1.transport.close(),
        "`close` resolves when the transport is already closed",
      );
    },
  );

  law("can be closed while messages are in flight", async ({ connect }) => {
    const [n1, n2] = await connect();
    for (const round of range(1, 100)) {
      n1.send(appendRequest(50_000));
      n2.sendHeartbeats("n1", round);
    }
    await withDeadline(
      Promise.all([n1.transport.close(), n2.transport.close()]),
      "both transports close",
    );
  });
}

function declarePeers({ law, lawUnless, options }: TransportSuite): void {
  law("connects to a peer that starts late or restarts", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers(["n2"]);
    n1.sendHeartbeats("n2", 1);
    const n2 = await start("n2");
    await reachEachOther(
      n1,
      n2,
      "after the peer starts late (the transport must retry failed connections)",
    );
    await n2.close();
    n1.sendHeartbeats("n2", ...range(1, 100));
    const restarted = await start("n2", { incarnation: "new store" });
    await reachEachOther(
      n1,
      restarted,
      "after the peer restarts at the same address (the transport must reconnect)",
    );
    assertEqual(n1.incarnations.at(-1), "new store", "the restarted peer's incarnation");
  });

  law("ignores messages addressed to an unknown node", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    n1.sendHeartbeats("n9", ...range(1, 100));
    await n1.reach(n2);
    assertOnlyMarkers(
      n2,
      "a message addressed to an unknown node isn't delivered to a different one",
    );
  });

  law("ignores messages that a node addresses to itself", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    n1.sendHeartbeats("n1", 1);
    await reachEachOther(n1, n2);
    assertOnlyMarkers(n1, "a self-addressed message isn't delivered to its sender");
    assertOnlyMarkers(n2, "a self-addressed message isn't delivered to another node");
  });

  law("limits the send queue for an unreachable peer", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers(["n2"]);
    await assertBoundedQueue(n1, () => start("n2"));
  });

  const outageLaw = lawUnless(options.hasNoPeerLinks ?? options.hasNoWire);
  outageLaw("limits the send queue between reconnection attempts", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers([]);
    const n2 = await start("n2");
    // Wait for the event rather than for a delivery, because a link made up of several connections
    // can deliver messages before it's fully established.
    await n1.expectEvent(connected, "the transport emits `peerConnected`", () =>
      n1.setPeers(["n2"]),
    );
    const rule = "the transport emits `peerDisconnected` when a connection closes";
    await n1.expectEvent({ type: "peerDisconnected", peer: "n2" }, rule, () => n2.close());
    await assertBoundedQueue(n1, () => start("n2"));
  });

  law("doesn't deliver messages between different clusters", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2", { clusterName: "c-2" });
    const n3 = await start("n3");
    for (const round of range(1, 20)) {
      n1.sendHeartbeats("n2", round);
      n2.sendHeartbeats("n1", round);
      await n1.reach(n3);
    }
    assertEqual(n2.messages.length, 0, "the number of messages delivered to the other cluster");
    assertOnlyMarkers(n1, "no messages arrive from the other cluster");
  });
}

function declareStress({ lawUnless, lawWith, options }: TransportSuite): void {
  const limitLaw = lawUnless(options.hasNoSizeLimit);
  limitLaw(
    "drops and reports messages when its queue is full, and keeps working",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      const dataBytes = Math.floor(Math.min(2 ** 20, n1.transport.maxMessageBytes / 2));
      const large = appendRequest(dataBytes);
      const sent = Math.ceil(2 ** 27 / dataBytes);
      // Send everything in a single event loop iteration so that the queue has no chance to drain.
      for (let count = 0; count < sent; count += 1) n1.send(large);
      await untilDropped(n1, "queueFull");
      await n1.reach(n2);
      assertThat(
        countLarge(n2) < sent,
        `some of the ${sent} messages (${dataBytes} bytes each) are dropped`,
      );
    },
  );

  const usualHandles = whyNoTcp(options) === undefined ? countTcpHandles : undefined;
  const handlesLaw = lawWith(
    options.openHandles ?? usualHandles,
    "the `openHandles` option isn't set",
  );
  handlesLaw("close() doesn't leak sockets or timers", async (openHandles) => {
    // Take the lowest of several samples, because handles from earlier tests may need a few event
    // loop iterations to close.
    const counts: number[] = [];
    await eventually(
      () => counts.push(openHandles()) >= 10,
      "the open handles can be counted ten times",
    );
    const before = Math.min(...counts);
    await sessionsOf(options)(async ({ connect }) => {
      const [n1, n2] = await connect();
      await n2.reach(n1);
      // n3 and n9 never start, so the transport keeps dialling them. Removing n3 must stop its
      // retries, and `close` must stop those for n9.
      n1.setPeers(["n2", "n3", "n9"]);
      n1.sendHeartbeats("n3", 1);
      n1.sendHeartbeats("n9", 1);
      await n1.reach(n2);
      n1.setPeers(["n2", "n9"]);
      await n1.reach(n2);
      assertThat(
        openHandles() > before,
        "`openHandles` includes the handles of running transports",
      );
    });
    await eventually(
      () => openHandles() <= before,
      `\`close\` releases all sockets and timers, bringing the open handle count back to ${before}`,
    );
  });
}

async function reachEachOther(one: TestNode, other: TestNode, when?: string): Promise<void> {
  await one.reach(other, when);
  await other.reach(one, when);
}

/** Returns an append request whose `plainCodec` encoding is exactly `maxMessageBytes` long. */
function largestMessage({ transport: { maxMessageBytes }, nodeId }: TestNode): Message {
  const overheadOf = (dataBytes: number): number => {
    const { clusterName, incarnation } = usualIdentity(nodeId);
    const message = appendRequest(dataBytes);
    return plainCodec().encode({ clusterName, incarnation, message }).length - dataBytes;
  };
  // The overhead depends on the number of digits in the data length, so measure it again at roughly
  // the final size.
  return appendRequest(maxMessageBytes - overheadOf(maxMessageBytes - overheadOf(0)));
}

/**
 * Finds a received message with the same type and size as `sent`. Comparing sizes filters out any
 * one-byte probes from `openAppendLane` that arrive late.
 */
function findLike(node: TestNode, sent: Message): Message | undefined {
  return node
    .payload()
    .find((message) => message.type === sent.type && entryBytes(message) === entryBytes(sent));
}
