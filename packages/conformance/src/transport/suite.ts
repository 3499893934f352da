// The conformance suite for transports. A transport may lose and reorder messages, but it must
// deliver every message while nothing fails. It must never alter or misdirect a message.

import type { DropReason, Message } from "@quorate/contracts";
import { appendRequest } from "../codec/sample-envelopes.ts";
import {
  assertEqual,
  assertThat,
  type Check,
  declareSuite,
  eventually,
  range,
  type Suite,
  type TestFramework,
  withDeadline,
} from "../harness.ts";
import { declareAddressBook } from "./address-book.ts";
import { declareBrokerDiscovery } from "./broker-discovery.ts";
import { declareDiscovery } from "./discovery.ts";
import {
  assertOnlyMarkers,
  heartbeat,
  type TestNode,
  type TransportConformance,
  type TransportSession,
  withNetwork,
} from "./session.ts";

type TransportSuite = Suite<TransportConformance, TransportSession>;

/**
 * Declares the tests that every `Transport` must pass.
 *
 * @example
 * transportConformance({ describe, test }, {
 *   name: "my transport",
 *   newNetwork: () => {
 *     const addresses = new Map();
 *     return { transport: (nodeId) => myTransport({ nodeId, addresses }) };
 *   },
 * });
 */
export function transportConformance(
  framework: TestFramework,
  options: TransportConformance,
): void {
  const inSession = (check: Check<TransportSession>) => withNetwork(options, check);
  declareSuite(framework, { port: "transport", options, inSession }, (suite) => {
    suite.group("delivery", () => declareDelivery(suite));
    suite.group("size", () => declareSize(suite));
    suite.group("lifetime", () => declareLifetime(suite));
    suite.group("peers", () => declarePeers(suite));
    suite.group("stress", () => declareStress(suite));
    suite.group("address book", () => declareAddressBook(suite));
    const declare = options.usesBroker === true ? declareBrokerDiscovery : declareDiscovery;
    suite.group("discovery", () => declare(suite));
  });
}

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

function declareDelivery({ law }: TransportSuite): void {
  law("delivers in both directions", async ({ connect }) => {
    const [n1, n2] = await connect();
    await n2.reach(n1);
  });

  law("delivers messages of all lanes unchanged", async ({ connect }) => {
    const [n1, n2] = await connect();
    await openAppendLane(n1, n2);
    // The snapshot lane may not be connected yet, and may lose messages until it is.
    await eventually(() => {
      n1.transport.send(snapshotChunk);
      return n2.messages.some((message) => message.type === "snapshotRequest");
    }, "a message on the snapshot lane");
    n2.messages.splice(0);
    const sent = [appendRequest(300), heartbeat({ from: "n1", to: "n2", round: 7 }), snapshotChunk];
    for (const message of sent) n1.transport.send(message);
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
      n1.transport.send(large);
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
      n1.transport.send(appendRequest(n1.transport.maxMessageBytes + 1));
      await untilDropped(n1, "tooLarge");
      await n1.reach(n2);
      await openAppendLane(n1, n2);
      assertThat(countLarge(n2) === 0, "the large message is not delivered");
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
    await n1.transport.close();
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
      n1.transport.send(appendRequest(50_000));
      n2.sendHeartbeats("n1", round);
    }
    await withDeadline(
      Promise.all([n1.transport.close(), n2.transport.close()]),
      "both transports close",
    );
  });
}

function declarePeers({ law }: TransportSuite): void {
  law("reaches a peer that starts later, and one that was restarted", async ({ start }) => {
    const n1 = await start("n1");
    n1.sendHeartbeats("n2", 1);
    const n2 = await start("n2");
    await reachEachOther(n1, n2);
    await n2.transport.close();
    n1.sendHeartbeats("n2", ...range(1, 100));
    await reachEachOther(n1, await start("n2"));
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
    const megabyte = appendRequest(Math.min(2 ** 20, n1.transport.maxMessageBytes / 2));
    for (let count = 0; count < 200; count += 1) n1.transport.send(megabyte);
    const n2 = await start("n2");
    await n1.reach(n2);
    await openAppendLane(n1, n2);
    assertThat(
      countLarge(n2) <= 64,
      `at most 64 of 200 large messages were kept, not ${countLarge(n2)}`,
    );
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
      // Send all messages in one turn of the event loop, so that none can leave the queue
      // meanwhile.
      for (let count = 0; count < sent; count += 1) n1.transport.send(large);
      await untilDropped(n1, "queueFull");
      await n1.reach(n2);
      assertThat(
        countLarge(n2) < sent,
        `of ${sent} messages of ${dataBytes} bytes, some are dropped`,
      );
    },
  );

  const noiseLaw = lawUnless(
    options.sendNoise ? undefined : "this transport receives no bytes from outside",
  );
  noiseLaw("reports invalid data, delivers nothing of it, and continues", async ({ connect }) => {
    const [n1, n2] = await connect();
    const otherProtocol = new TextEncoder().encode("GET / HTTP/1.1\r\nHost: example\r\n\r\n");
    const noises = [
      otherProtocol,
      new Uint8Array(64),
      new Uint8Array(64).fill(0xff),
      Uint8Array.from(range(0, 4999)),
    ];
    for (const noise of noises) await options.sendNoise?.(n2, noise);
    await eventually(
      () => n2.events.some((event) => event.type === "garbageReceived"),
      "an event garbageReceived",
    );
    await n1.reach(n2);
    assertOnlyMarkers(n2, "no message is delivered from invalid data");
  });

  const handlesLaw = lawWith(options.openHandles, "this transport has no handles to count");
  handlesLaw("leaves nothing open when it is closed", async (openHandles) => {
    // The handles of earlier tests may need a few turns of the event loop to close.
    const counts: number[] = [];
    await eventually(() => counts.push(openHandles()) >= 10, "ten counts of the open handles");
    const before = Math.min(...counts);
    await withNetwork(options, async ({ connect }) => {
      const [n1, n2] = await connect();
      await n2.reach(n1);
      // n9 never starts. Closing must also end the attempts to connect to it.
      n1.sendHeartbeats("n9", 1);
      assertThat(openHandles() > before, "openHandles counts the handles of running transports");
    });
    await eventually(
      () => openHandles() <= before,
      `no more than the ${before} handles from before are open`,
    );
  });
}

async function reachEachOther(one: TestNode, other: TestNode): Promise<void> {
  await one.reach(other);
  await other.reach(one);
}

/** Sends one-byte entries from n1 to n2 until a new entry arrives. */
async function openAppendLane(n1: TestNode, n2: TestNode): Promise<void> {
  const countSmall = () => n2.messages.filter((message) => entryBytes(message) === 1).length;
  const known = countSmall();
  await eventually(() => {
    n1.transport.send(appendRequest(1));
    return countSmall() > known;
  }, "a message on the append lane from n1 to n2");
}

function untilDropped({ events }: TestNode, reason: DropReason): Promise<void> {
  const isReported = () =>
    events.some((one) => one.type === "messagesDropped" && one.reason === reason && one.count > 0);
  return eventually(isReported, `an event messagesDropped with the reason ${reason}`);
}

/**
 * Finds a received message by its type and size. The size excludes the one-byte entries of
 * `openAppendLane`, which may still arrive.
 */
function findLike(node: TestNode, sent: Message): Message | undefined {
  return node
    .payload()
    .find((message) => message.type === sent.type && entryBytes(message) === entryBytes(sent));
}

/** Counts the received append requests, except those of `openAppendLane`. */
function countLarge({ messages }: TestNode): number {
  return messages.filter((message) => message.type === "appendRequest" && entryBytes(message) !== 1)
    .length;
}

function entryBytes(message: Message): number {
  return message.type === "appendRequest"
    ? message.entries.reduce((sum, { data }) => sum + data.length, 0)
    : 0;
}
