// The conformance suite for `Transport` adapters. A transport is allowed to drop and reorder
// messages, but it must deliver all of them when there are no failures. It must never modify a
// message or deliver it to the wrong node.

import type { DropReason, Message } from "@quorate/contracts";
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
import { declareAddressBook } from "./address-book.ts";
import { declareAddresses } from "./addresses.ts";
import { declareBrokenConnections } from "./broken-connections.ts";
import { declareBrokerDiscovery } from "./broker-discovery.ts";
import { declareDiscovery } from "./discovery.ts";
import { declareForeignData } from "./foreign-data.ts";
import { connected, declareLinks } from "./links.ts";
import { sessionsOf, type TransportSuite } from "./session.ts";
import { type TransportConformance, whyNoTcp } from "./setup.ts";
import { countTcpHandles } from "./sockets.ts";
import { assertOnlyMarkers, heartbeat, type TestNode, usualIdentity } from "./test-node.ts";

/**
 * Registers the tests that every `Transport` must pass. The tests use ports 9000 to 9999 on
 * 127.0.0.1. Any uncaught exception or unhandled rejection fails the test that's running at the
 * time.
 *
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
    suite.group("lifetime", () => declareLifetime(suite));
    suite.group("peers", () => declarePeers(suite));
    suite.group("stress", () => declareStress(suite));
    suite.group("address book", () => declareAddressBook(suite));
    suite.group("addresses", () => declareAddresses(suite));
    suite.group("links", () => declareLinks(suite));
    suite.group("broken connections", () => declareBrokenConnections(suite));
    suite.group("foreign data", () => declareForeignData(suite));
    const declare = options.usesBroker === true ? declareBrokerDiscovery : declareDiscovery;
    suite.group("discovery", () => declare(suite));
    if ((options.hasNoPeerLinks ?? options.hasNoWire) === undefined) suite.notChecked(DEAD_MACHINE);
  });
}

const DEAD_MACHINE =
  "a peer whose machine loses power. Its connections never end by themselves, so use pings or\n" +
  "TCP keep-alive. To check it, let a firewall drop a peer's packets, and wait for the event.";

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
  law("delivers in both directions", async ({ connect }) => {
    const [n1, n2] = await connect();
    await n2.reach(n1);
  });

  law("delivers messages of all lanes unchanged", async ({ connect }) => {
    const [n1, n2] = await connect();
    await openAppendLane(n1, n2);
    // Keep resending, because the snapshot lane may drop messages until it's connected.
    await eventually(() => {
      n1.send(snapshotChunk);
      return n2.messages.some((message) => message.type === "snapshotRequest");
    }, "a message on the snapshot lane");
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
      "the incarnations of the received messages",
    );
  });

  law(
    "delivers every message exactly once while there are no failures, in any order",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      for (const round of range(1, 2000)) {
        n1.sendHeartbeats("n2", round);
        if (round % 200 === 0) await n1.reach(n2);
      }
      await eventually(() => n2.payload().length >= 2000, "2,000 messages arrive");
      const inOrder = n2.rounds().toSorted((left, right) => left - right);
      assertEqual(inOrder.slice(0, n2.payload().length), range(1, 2000), "the rounds that arrived");
    },
  );

  // Connectionless transports are exempt, because a burst can overflow the receiver's socket
  // buffer.
  const burstLaw = lawUnless(options.hasNoPeerLinks);
  burstLaw("delivers the end of a burst without later traffic", async ({ connect }) => {
    const [n1, n2] = await connect();
    n1.sendHeartbeats("n2", ...range(1, 5000));
    await eventually(
      () => n2.payload().length === 5000 || n1.countEvents("messagesDropped") > 0,
      "a receiver delivers every message that it has read, even if no further one arrives",
    );
  });

  law("never delivers inside a call of send", async ({ connect }) => {
    const [n1, n2] = await connect();
    const known = n2.messages.length;
    n1.sendHeartbeats("n2", 1);
    assertThat(n2.messages.length === known, "the receiver is called after send has returned");
    await eventually(() => n2.rounds().includes(1), "the message arrives");
  });

  law("can respond from inside a delivery", async ({ start }) => {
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
    "delivers a message of the declared maximum size, and control messages after it",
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
    "drops and reports a message that is too large, and delivers the next one",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      await openAppendLane(n1, n2);
      n1.send(appendRequest(n1.transport.maxMessageBytes + 1));
      await untilDropped(n1, "tooLarge");
      await n1.reach(n2);
      await openAppendLane(n1, n2);
      assertThat(countLarge(n2) === 0, "the large message is not delivered");
    },
  );

  const hasOwnSize = options.largestDataBytes === undefined ? undefined : "largestDataBytes is set";
  const exactLaw = lawUnless(options.hasNoSizeLimit ?? hasOwnSize);
  exactLaw("delivers a message of exactly maxMessageBytes", async ({ connect }) => {
    const [n1, n2] = await connect();
    const largest = largestMessage(n1);
    await openAppendLane(n1, n2);
    n1.send(largest);
    const rule = "the sender and the receiver both permit a message of exactly maxMessageBytes";
    await eventually(() => findLike(n2, largest) !== undefined, rule, 10_000);
  });

  limitLaw(
    "exposes its codec, and delivers the largest messages that a node builds for it",
    async ({ connect }) => {
      const [n1, n2] = await connect();
      assertThat(
        n1.transport.codec !== undefined,
        "the property codec is set, so that a node accepts only commands that fit",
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
  law("ignores messages sent before start", async ({ add, start }) => {
    const n2 = await start("n2");
    const n1 = add("n1");
    n1.sendHeartbeats("n2", 1);
    await n1.start();
    await n1.reach(n2);
    assertOnlyMarkers(n2, "messages sent before start are not delivered");
  });

  law("ignores messages sent after close, and delivers none", async ({ connect, start }) => {
    const [n1, n2] = await connect();
    const n3 = await start("n3");
    await n3.reach(n1);
    await n1.close();
    const received = () => ({ messages: n1.messages.length, events: n1.events.length });
    const known = received();
    n1.sendHeartbeats("n2", 1);
    n3.sendHeartbeats("n1", ...range(1, 50));
    await n3.reach(n2);
    assertOnlyMarkers(n2, "messages sent after close are not delivered");
    assertEqual(received(), known, "messages and events of a closed transport");
  });

  law(
    "can be closed twice, at the same time, and without having been started",
    async ({ add, start }) => {
      const n1 = await start("n1");
      const n2 = add("n2");
      const closing = [n1, n1, n2, n2].map(({ transport }) => transport.close());
      await withDeadline(Promise.all(closing), "all four calls of close resolve");
      await withDeadline(n1.transport.close(), "close resolves once more");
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
  law("reaches a peer that starts later, and one that was restarted", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers(["n2"]);
    n1.sendHeartbeats("n2", 1);
    const n2 = await start("n2");
    await reachEachOther(n1, n2, "after a late start: a transport repeats a failed attempt");
    await n2.close();
    n1.sendHeartbeats("n2", ...range(1, 100));
    const restarted = await start("n2", { incarnation: "new store" });
    await reachEachOther(
      n1,
      restarted,
      "after a restart in the same place: a transport reconnects",
    );
    assertEqual(n1.incarnations.at(-1), "new store", "the incarnation of the restarted peer");
  });

  law("ignores a message to an unknown node", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    n1.sendHeartbeats("n9", ...range(1, 100));
    await n1.reach(n2);
    assertOnlyMarkers(n2, "a message for another node does not arrive here");
  });

  law("does not deliver a message to its sender", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    n1.sendHeartbeats("n1", 1);
    await reachEachOther(n1, n2);
    assertOnlyMarkers(n1, "a message to oneself is not delivered");
    assertOnlyMarkers(n2, "a message to oneself is not delivered to another node");
  });

  law("bounds the queue of an unreachable peer", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers(["n2"]);
    await assertBoundedQueue(n1, () => start("n2"));
  });

  const outageLaw = lawUnless(options.hasNoPeerLinks ?? options.hasNoWire);
  outageLaw("bounds the queue of a peer between two attempts", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers([]);
    const n2 = await start("n2");
    // Wait for the event rather than for a delivery, because a link made up of several connections
    // can deliver messages before it's fully established.
    await n1.expectEvent(connected, "an event peerConnected", () => n1.setPeers(["n2"]));
    const rule = "the end of a connection is reported with the event peerDisconnected";
    await n1.expectEvent({ type: "peerDisconnected", peer: "n2" }, rule, () => n2.close());
    await assertBoundedQueue(n1, () => start("n2"));
  });

  law("keeps two clusters apart", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2", { clusterName: "c-2" });
    const n3 = await start("n3");
    for (const round of range(1, 20)) {
      n1.sendHeartbeats("n2", round);
      n2.sendHeartbeats("n1", round);
      await n1.reach(n3);
    }
    assertEqual(n2.messages.length, 0, "messages delivered to the other cluster");
    assertOnlyMarkers(n1, "nothing arrives from the other cluster");
  });
}

function declareStress({ lawUnless, lawWith, options }: TransportSuite): void {
  const limitLaw = lawUnless(options.hasNoSizeLimit);
  limitLaw(
    "drops and counts messages that exceed its queue, and continues",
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
        `of ${sent} messages of ${dataBytes} bytes, some are dropped`,
      );
    },
  );

  const usualHandles = whyNoTcp(options) === undefined ? countTcpHandles : undefined;
  const handlesLaw = lawWith(options.openHandles ?? usualHandles, "openHandles is not set");
  handlesLaw("leaves nothing open when it is closed", async (openHandles) => {
    // Take the lowest of several samples, because handles from earlier tests may need a few event
    // loop iterations to close.
    const counts: number[] = [];
    await eventually(() => counts.push(openHandles()) >= 10, "ten counts of the open handles");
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
      assertThat(openHandles() > before, "openHandles counts the handles of running transports");
    });
    await eventually(
      () => openHandles() <= before,
      `close releases all sockets and timers, and leaves the ${before} handles from before`,
    );
  });
}

/**
 * Sends many large messages to a peer that's down, then starts it and checks that only a limited
 * number were queued.
 */
async function assertBoundedQueue(n1: TestNode, startPeer: () => Promise<TestNode>): Promise<void> {
  const megabyte = appendRequest(Math.min(2 ** 20, n1.transport.maxMessageBytes / 2));
  for (let count = 0; count < 200; count += 1) n1.send(megabyte);
  const n2 = await startPeer();
  await n1.reach(n2);
  await openAppendLane(n1, n2);
  assertThat(
    countLarge(n2) <= 64,
    `at most 64 of 200 large messages were kept, not ${countLarge(n2)}`,
  );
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
 * Makes sure that the append lane is connected, by sending one-byte entries from n1 to n2 until one
 * arrives.
 */
async function openAppendLane(n1: TestNode, n2: TestNode): Promise<void> {
  const countSmall = () => n2.messages.filter((message) => entryBytes(message) === 1).length;
  const known = countSmall();
  await eventually(() => {
    n1.send(appendRequest(1));
    return countSmall() > known;
  }, "a message on the append lane from n1 to n2");
}

function untilDropped({ events }: TestNode, reason: DropReason): Promise<void> {
  const isReported = () =>
    events.some((one) => one.type === "messagesDropped" && one.reason === reason && one.count > 0);
  return eventually(isReported, `an event messagesDropped with the reason ${reason}`);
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

/**
 * Counts the append requests that a node has received, ignoring the probes from `openAppendLane`.
 */
function countLarge({ messages }: TestNode): number {
  return messages.filter((message) => message.type === "appendRequest" && entryBytes(message) !== 1)
    .length;
}

function entryBytes(message: Message): number {
  return message.type === "appendRequest"
    ? message.entries.reduce((sum, { data }) => sum + data.length, 0)
    : 0;
}
