// The conformance suite for transports. A transport may lose and reorder messages; these tests check that it delivers all
// messages while there are no failures, and never alters or misdelivers one.

import { laneOf } from "../transport.ts";
import { assertEqual, assertThat, declareSuite, eventually, type TestFramework, withDeadline } from "./harness.ts";
import { declareMembership } from "./transport-peers.ts";
import {
  append,
  assertOnlyMarkers,
  heartbeat,
  sessionTest,
  snapshotChunk,
  type TransportConformance,
} from "./transport-session.ts";
import { declareStress } from "./transport-stress.ts";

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
export function transportConformance(framework: TestFramework, options: TransportConformance): void {
  declareSuite(framework, { port: "transport", options }, () => {
    framework.describe("delivery", () => declareDelivery(framework, options));
    framework.describe("size", () => declareSize(framework, options));
    framework.describe("lifetime", () => declareLifetime(framework, options));
    framework.describe("peers", () => declarePeers(framework, options));
    framework.describe("stress", () => declareStress(framework, options));
    framework.describe("membership", () => declareMembership(framework, options));
  });
}

function declareDelivery(framework: TestFramework, options: TransportConformance): void {
  sessionTest(framework, options, {
    title: "delivers in both directions",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      await session.untilDelivered(n1, n2);
      await session.untilDelivered(n2, n1);
    },
  });
  sessionTest(framework, options, {
    title: "delivers messages of all lanes unchanged",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      await openBothLanes(session, { from: n1, to: n2 });
      const sent = [
        append({ from: "n1", to: "n2", dataBytes: 300 }),
        heartbeat({ from: "n1", to: "n2", round: 7 }),
        snapshotChunk({ from: "n1", to: "n2" }),
      ];
      // The connection of the snapshot lane may not be open yet, and earlier messages are lost: send again.
      await eventually(() => {
        n1.transport.send(snapshotChunk({ from: "n1", to: "n2" }));
        return n2.messages.some((message) => message.type === "snapshotRequest");
      }, "a message on the snapshot lane");
      n2.messages.splice(0);
      for (const message of sent) n1.transport.send(message);
      const arrived = () => sent.map((message) => n2.messages.find((other) => isOfKind(other, message)));
      await eventually(() => arrived().every((message) => message !== undefined), "all messages arrive");
      assertEqual(arrived(), sent, "the received messages");
    },
  });
  sessionTest(framework, options, {
    title: "reports the sender's incarnation with every message",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1", { incarnation: "first store" }), await session.start("n2")];
      await session.untilDelivered(n1, n2);
      assertEqual([...new Set(n2.incarnations)], ["first store"], "the incarnations of the received messages");
    },
  });
  sessionTest(framework, options, {
    title: "delivers every message exactly once while there are no failures, in any order",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      await session.untilDelivered(n1, n2);
      for (let round = 1; round <= 2000; round += 1) {
        n1.transport.send(heartbeat({ from: "n1", to: "n2", round }));
        if (round % 200 === 0) await session.untilDelivered(n1, n2);
      }
      const rounds = () => n2.rounds().filter((round) => round < 1_000_000);
      await eventually(() => rounds().length >= 2000, "2,000 messages arrive");
      const inOrder = [...rounds()].toSorted((left, right) => left - right);
      assertEqual(
        inOrder,
        Array.from({ length: 2000 }, (_value, index) => index + 1),
        "the rounds that arrived",
      );
    },
  });
  sessionTest(framework, options, {
    title: "never delivers inside a call of send",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      let isSending = false;
      let deliveredInside = false;
      n2.onMessage = () => {
        deliveredInside ||= isSending;
      };
      await session.untilDelivered(n1, n2);
      isSending = true;
      n1.transport.send(heartbeat({ from: "n1", to: "n2", round: 1 }));
      isSending = false;
      await eventually(() => n2.rounds().includes(1), "the message arrives");
      assertThat(!deliveredInside, "the receiver is called after send has returned");
    },
  });
  sessionTest(framework, options, {
    title: "can be answered from inside a delivery",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      n2.onMessage = () => n2.transport.send(heartbeat({ from: "n2", to: "n1", round: 1 }));
      await eventually(() => {
        n1.transport.send(heartbeat({ from: "n1", to: "n2", round: 1 }));
        return n1.rounds().includes(1);
      }, "the answer arrives");
    },
  });
}

function declareSize(framework: TestFramework, options: TransportConformance): void {
  sessionTest(framework, options, {
    title: "delivers a message of the declared maximum size, and control messages after it",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      const dataBytes = options.largestDataBytes ?? Math.min(n1.transport.maxMessageBytes - 4096, 8 * 1024 * 1024);
      await openBothLanes(session, { from: n1, to: n2 });
      const large = append({ from: "n1", to: "n2", dataBytes });
      n1.transport.send(large);
      await session.untilDelivered(n1, n2);
      const arrived = () => n2.messages.find((message) => entryBytes(message) === dataBytes);
      await eventually(() => arrived() !== undefined, "the large message arrives", 10_000);
      assertEqual(arrived(), large, "the large message");
    },
  });
  sessionTest(framework, options, {
    title: "drops and reports a message that is too large, and delivers the next one",
    skipReason: options.hasNoSizeLimit,
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      await openBothLanes(session, { from: n1, to: n2 });
      n1.transport.send(append({ from: "n1", to: "n2", dataBytes: n1.transport.maxMessageBytes + 1 }));
      await eventually(
        () => n1.events.some((event) => event.type === "messagesDropped" && event.reason === "tooLarge"),
        "an event messagesDropped with the reason tooLarge",
      );
      await openBothLanes(session, { from: n1, to: n2 });
      assertThat(
        n2.messages.filter(isAppend).every((message) => entryBytes(message) === 1),
        "the large message is not delivered",
      );
    },
  });
}

function declareLifetime(framework: TestFramework, options: TransportConformance): void {
  sessionTest(framework, options, {
    title: "ignores messages sent before start",
    body: async (session) => {
      const n2 = await session.start("n2");
      const n1 = session.add("n1");
      n1.transport.send(heartbeat({ from: "n1", to: "n2", round: 1 }));
      await n1.start({});
      await session.untilDelivered(n1, n2);
      assertOnlyMarkers(n2, "messages sent before start are not delivered");
    },
  });
  sessionTest(framework, options, {
    title: "ignores messages sent after close, and delivers none",
    body: async (session) => {
      const [n1, n2, n3] = [await session.start("n1"), await session.start("n2"), await session.start("n3")];
      await session.untilDelivered(n1, n2);
      await session.untilDelivered(n3, n1);
      await n1.transport.close();
      const known = { messages: n1.messages.length, events: n1.events.length };
      n1.transport.send(heartbeat({ from: "n1", to: "n2", round: 1 }));
      for (let round = 1; round <= 50; round += 1) n3.transport.send(heartbeat({ from: "n3", to: "n1", round }));
      await session.untilDelivered(n3, n2);
      assertOnlyMarkers(n2, "messages sent after close are not delivered");
      assertEqual(
        { messages: n1.messages.length, events: n1.events.length },
        known,
        "messages and events of a closed transport",
      );
    },
  });
  sessionTest(framework, options, {
    title: "can be closed twice, at the same time, and without having been started",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), session.add("n2")];
      const closing = [n1.transport.close(), n1.transport.close(), n2.transport.close(), n2.transport.close()];
      await withDeadline(Promise.all(closing), "all four calls of close resolve");
      await withDeadline(n1.transport.close(), "close resolves once more");
    },
  });
  sessionTest(framework, options, {
    title: "can be closed while messages are under way",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      await session.untilDelivered(n1, n2);
      for (let round = 1; round <= 100; round += 1) {
        n1.transport.send(append({ from: "n1", to: "n2", dataBytes: 50_000 }));
        n2.transport.send(heartbeat({ from: "n2", to: "n1", round }));
      }
      await withDeadline(Promise.all([n1.transport.close(), n2.transport.close()]), "both transports close");
    },
  });
}

function declarePeers(framework: TestFramework, options: TransportConformance): void {
  sessionTest(framework, options, {
    title: "reaches a peer that starts later, and one that was restarted",
    body: async (session) => {
      const n1 = await session.start("n1");
      n1.transport.send(heartbeat({ from: "n1", to: "n2", round: 1 }));
      const n2 = await session.start("n2");
      await session.untilDelivered(n1, n2);
      await session.untilDelivered(n2, n1);
      await n2.transport.close();
      for (let round = 1; round <= 100; round += 1) n1.transport.send(heartbeat({ from: "n1", to: "n2", round }));
      const restarted = await session.start("n2");
      await session.untilDelivered(n1, restarted);
      await session.untilDelivered(restarted, n1);
    },
  });
  sessionTest(framework, options, {
    title: "ignores a message to an unknown server",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      for (let round = 1; round <= 100; round += 1) n1.transport.send(heartbeat({ from: "n1", to: "n9", round }));
      await session.untilDelivered(n1, n2);
      assertOnlyMarkers(n2, "a message for another server does not arrive here");
    },
  });
  sessionTest(framework, options, {
    title: "does not deliver a message to its sender",
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      n1.transport.send(heartbeat({ from: "n1", to: "n1", round: 1 }));
      await session.untilDelivered(n1, n2);
      await session.untilDelivered(n2, n1);
      assertOnlyMarkers(n1, "a message to oneself is not delivered");
      assertOnlyMarkers(n2, "a message to oneself is not delivered to another server");
    },
  });
  sessionTest(framework, options, {
    title: "bounds the queue of an unreachable peer",
    body: async (session) => {
      const n1 = await session.start("n1");
      const megabyte = append({ from: "n1", to: "n2", dataBytes: Math.min(2 ** 20, n1.transport.maxMessageBytes / 2) });
      for (let count = 0; count < 200; count += 1) n1.transport.send(megabyte);
      const n2 = await session.start("n2");
      await openBothLanes(session, { from: n1, to: n2 });
      const stale = n2.messages.filter((message) => isAppend(message) && entryBytes(message) > 1);
      assertThat(stale.length <= 64, `at most 64 of 200 large messages were kept, not ${stale.length}`);
    },
  });
  sessionTest(framework, options, {
    title: "keeps two clusters apart",
    body: async (session) => {
      const n1 = await session.start("n1", { clusterId: "c-1" });
      const n2 = await session.start("n2", { clusterId: "c-2" });
      const n3 = await session.start("n3", { clusterId: "c-1" });
      for (let round = 1; round <= 20; round += 1) {
        n1.transport.send(heartbeat({ from: "n1", to: "n2", round }));
        n2.transport.send(heartbeat({ from: "n2", to: "n1", round }));
        await session.untilDelivered(n1, n3);
      }
      assertEqual(n2.messages.length, 0, "messages delivered to the other cluster");
      assertOnlyMarkers(n1, "nothing arrives from the other cluster");
    },
  });
}

type Session = Parameters<Parameters<typeof sessionTest>[2]["body"]>[0];
type Server = Awaited<ReturnType<Session["start"]>>;
type Received = Server["messages"][number];

/** Sends on both lanes until a message has arrived on each. */
async function openBothLanes(session: Session, way: { readonly from: Server; readonly to: Server }): Promise<void> {
  const known = way.to.messages.filter(isAppend).length;
  await session.untilDelivered(way.from, way.to);
  await eventually(() => {
    way.from.transport.send(append({ from: way.from.nodeId, to: way.to.nodeId, dataBytes: 1 }));
    return way.to.messages.filter((message) => isAppend(message) && entryBytes(message) === 1).length > known;
  }, `a message on the append lane from ${way.from.nodeId} to ${way.to.nodeId}`);
}

/** Markers may still arrive, so heartbeats are identified by round and appends by size. */
function isOfKind(message: Received, wanted: Received): boolean {
  if (message.type !== wanted.type || entryBytes(message) !== entryBytes(wanted)) return false;
  return message.type !== "heartbeatRequest" || wanted.type !== "heartbeatRequest" || message.round === wanted.round;
}

function isAppend(message: Received): boolean {
  return laneOf[message.type] === "append";
}

function entryBytes(message: Received): number {
  if (message.type !== "appendRequest") return 0;
  return message.entries.reduce((sum, entry) => sum + entry.data.length, 0);
}
