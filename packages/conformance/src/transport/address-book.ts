// Tests for `setPeers`. The peer list restricts which nodes a transport sends to, but not which
// nodes it receives from.

import { assertEqual, eventually, range } from "../harness.ts";
import type { TransportSuite } from "./session.ts";
import { assertOnlyMarkers, type TestNode } from "./test-node.ts";

export function declareAddressBook(suite: TransportSuite): void {
  declareSending(suite);
  declareReceiving(suite);
}

function declareSending({ law }: TransportSuite): void {
  law("doesn't send to a removed peer until it's added again", async ({ connect, start }) => {
    const [n1, n2] = await connect();
    const n3 = await start("n3");
    n1.setPeers(["n3"]);
    await assertBlocked(n1, n2, () => n1.reach(n3));
    n1.setPeers(["n2", "n3"]);
    await n1.reach(n2);
  });

  law("uses peers that were set before start()", async ({ add, start }) => {
    const n2 = await start("n2");
    const n3 = await start("n3");
    const n1 = add("n1");
    n1.setPeers(["n1", "n3"]);
    await n1.start();
    await assertBlocked(n1, n2, () => n1.reach(n3));
  });

  law("delivers a message that's sent immediately after adding the peer", async ({ start }) => {
    const n1 = await start("n1");
    // Trigger a failed connection attempt. The resulting backoff must not delay the response that's
    // sent below.
    n1.setPeers(["n2"]);
    n1.sendHeartbeats("n2", 1);
    n1.setPeers([]);
    n1.onMessage = () => {
      n1.onMessage = () => {};
      n1.setPeers(["n2"]);
      n1.sendHeartbeats("n2", 2);
    };
    const n2 = await start("n2");
    await n2.reach(n1);
    await eventually(() => n2.rounds().includes(2), "the response arrives without being resent");
  });
}

function declareReceiving({ law }: TransportSuite): void {
  law("delivers messages from a node that was never a peer", async ({ add, start }) => {
    const n1 = add("n1");
    n1.setPeers(["n3"]);
    await n1.start();
    const n2 = await start("n2");
    await n2.reach(n1);
  });

  law("doesn't lose messages from a peer that has been removed", async ({ connect }) => {
    const [n1, n2] = await connect();
    n1.sendHeartbeats("n2", 1);
    n2.setPeers([]);
    await eventually(() => n2.rounds().includes(1), "the in-flight message arrives");
    n1.sendHeartbeats("n2", 2);
    await eventually(() => n2.rounds().includes(2), "the next message arrives");
    assertEqual(
      n1.countEvents("peerDisconnected"),
      0,
      "the number of `peerDisconnected` events on the removed peer",
    );
  });

  const stores = { "the same incarnation": "n1-i", "different incarnations": "another store" };
  for (const [what, incarnation] of Object.entries(stores)) {
    law(
      `delivers messages from two processes with the same node ID and ${what}`,
      async (session) => {
        const [first, n2] = await session.connect();
        const second = session.add("n1", { address: session.sockets.newAddress() });
        await second.start({ incarnation });
        await second.reach(n2);
        for (const round of range(1, 10)) {
          const sender = round % 2 === 0 ? first : second;
          sender.sendHeartbeats("n2", round);
          await eventually(() => n2.rounds().includes(round), `message ${round} arrives`);
        }
        const disconnects = [first, second].map((each) => each.countEvents("peerDisconnected"));
        assertEqual(disconnects, [0, 0], "the number of `peerDisconnected` events in each process");
      },
    );
  }
}

/**
 * Sends 20 messages and asserts that none of them arrive. After each one, `detour` waits for a
 * delivery to a different node, which gives the blocked message a chance to show up.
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
  assertOnlyMarkers(
    to,
    `"${from.nodeId}" doesn't send anything to "${to.nodeId}", which isn't one of its peers`,
  );
}
