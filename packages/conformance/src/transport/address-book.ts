// The tests of `setPeers`: the address book limits to which nodes a transport sends, but not
// from which nodes it receives.

import { assertEqual, assertThat, eventually, range, type Suite } from "../harness.ts";
import {
  assertOnlyMarkers,
  type TestNode,
  type TransportConformance,
  type TransportSession,
} from "./session.ts";

type TransportSuite = Suite<TransportConformance, TransportSession>;

/** Declares the tests of the address book. */
export function declareAddressBook(suite: TransportSuite): void {
  declareSending(suite);
  declareReceiving(suite);
  declareLinks(suite);
}

function declareSending({ law }: TransportSuite): void {
  law("sends no messages to a removed peer until it is added again", async ({ connect, start }) => {
    const [n1, n2] = await connect();
    const n3 = await start("n3");
    n1.setPeers(["n3"]);
    await assertBlocked(n1, n2, () => n1.reach(n3));
    n1.setPeers(["n2", "n3"]);
    await n1.reach(n2);
  });

  law("uses the peers that were set before start", async ({ add, start }) => {
    const n2 = await start("n2");
    const n3 = await start("n3");
    const n1 = add("n1");
    n1.setPeers(["n1", "n3"]);
    await n1.start();
    await assertBlocked(n1, n2, () => n1.reach(n3));
  });

  law("delivers a message that is sent directly after its peer was added", async ({ start }) => {
    const n1 = await start("n1");
    // This connection attempt fails. The backoff after it must not delay the response below.
    n1.sendHeartbeats("n2", 1);
    n1.setPeers([]);
    n1.onMessage = () => {
      n1.onMessage = () => {};
      n1.setPeers(["n2"]);
      n1.sendHeartbeats("n2", 2);
    };
    const n2 = await start("n2");
    await n2.reach(n1);
    await eventually(() => n2.rounds().includes(2), "the only response arrives");
  });
}

function declareReceiving({ law }: TransportSuite): void {
  law("delivers messages of a node that was never a peer", async ({ add, start }) => {
    const n1 = add("n1");
    n1.setPeers(["n3"]);
    await n1.start();
    const n2 = await start("n2");
    await n2.reach(n1);
  });

  law("loses no message of a peer that is removed", async ({ connect }) => {
    const [n1, n2] = await connect();
    n1.sendHeartbeats("n2", 1);
    n2.setPeers([]);
    await eventually(() => n2.rounds().includes(1), "the message in flight arrives");
    n1.sendHeartbeats("n2", 2);
    await eventually(() => n2.rounds().includes(2), "the next message arrives");
    assertEqual(countEvents(n1, "peerDisconnected"), 0, "the disconnects of the removed peer");
  });

  const stores = { "one store": "n1-i", "two stores": "another store" };
  for (const [what, incarnation] of Object.entries(stores)) {
    law(`delivers the messages of two processes with one id and ${what}`, async (session) => {
      const [first, n2] = await session.connect();
      const second = await session.start("n1", { incarnation });
      await second.reach(n2);
      for (const round of range(1, 10)) {
        const sender = round % 2 === 0 ? first : second;
        sender.sendHeartbeats("n2", round);
        await eventually(() => n2.rounds().includes(round), `message ${round} arrives`);
      }
      const disconnects = [first, second].map((each) => countEvents(each, "peerDisconnected"));
      assertEqual(disconnects, [0, 0], "the disconnects of the two processes");
    });
  }
}

function declareLinks({ lawUnless, options }: TransportSuite): void {
  const linkLaw = lawUnless(options.hasNoPeerLinks);
  linkLaw("reports peerConnected for every new link to a peer", async ({ start }) => {
    const n1 = await start("n1");
    const expectLink = async (cause: string, change: () => unknown): Promise<void> => {
      const before = countEvents(n1, "peerConnected");
      await change();
      const isReported = () => countEvents(n1, "peerConnected") > before;
      await eventually(isReported, `an event peerConnected after ${cause}`);
    };
    const n2 = await start("n2");
    await expectLink("the peer was added", () => n1.setPeers(["n2"]));
    await n2.transport.close();
    await expectLink("the peer was restarted", () => start("n2"));
    n1.setPeers([]);
    await expectLink("the peer was added again", () => n1.setPeers(["n2"]));
    const peers = n1.events.flatMap((event) => (event.type === "peerConnected" ? event.peer : []));
    assertThat(
      peers.every((peer) => peer === "n2"),
      "every event peerConnected names the peer",
    );
  });
}

/**
 * Sends 20 messages, and fails if any arrives. After each message, `detour` waits for a delivery to
 * another node, which gives the message time to arrive.
 */
async function assertBlocked(
  from: TestNode,
  to: TestNode,
  detour: () => Promise<void>,
): Promise<void> {
  for (const round of range(1, 20)) {
    from.sendHeartbeats(to.nodeId, round);
    await detour();
  }
  assertOnlyMarkers(to, `${from.nodeId} sends nothing to ${to.nodeId}, which is not its peer`);
}

function countEvents({ events }: TestNode, type: "peerConnected" | "peerDisconnected"): number {
  return events.filter((event) => event.type === type).length;
}
