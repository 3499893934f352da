// Tests connection events. Followers don't send messages to each other, so `peerConnected` is the
// only way for one to learn that another has restarted, possibly with a new data directory.

import { assertThat, range } from "../harness.ts";
import type { TransportSuite } from "./session.ts";
import { whyNoAddresses } from "./setup.ts";

export const connected = { type: "peerConnected", peer: "n2" } as const;
export const REDIAL_RULE = "a transport reconnects without traffic, and reports peerConnected";
const OUTAGE_MS = 1000;
/**
 * Enough restarts that a 50 ms backoff would exceed the test's deadline if it doubled each time and
 * was never reset.
 */
const RESTARTS = 8;

export function declareLinks({ lawUnless, options }: TransportSuite): void {
  const law = lawUnless(options.hasNoPeerLinks);
  law("reports peerConnected for every new link to a peer", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers([]);
    const n2 = await start("n2");
    const onAdding = "a transport dials an added peer without traffic, and reports peerConnected";
    await n1.expectEvent(connected, onAdding, () => n1.setPeers(["n2"]));
    await n2.close();
    await n1.expectEvent(connected, `${REDIAL_RULE}, after a restart`, () => start("n2"));
    n1.setPeers([]);
    await n1.expectEvent(connected, onAdding, () => n1.setPeers(["n2"]));
    assertThat(
      n1.events.every((event) => event.type !== "peerConnected" || event.peer === "n2"),
      "every event peerConnected names the peer",
    );
  });

  law("reconnects as soon after many restarts of a peer as after the first", async ({ start }) => {
    const n1 = await start("n1");
    let n2 = await start("n2");
    await n1.reach(n2);
    for (const count of range(1, RESTARTS)) {
      await n2.close();
      n2 = await start("n2");
      await n1.reach(n2, `after restart ${count}: a success resets the pause between attempts`);
    }
  });

  const moveLaw = lawUnless(options.hasNoPeerLinks ?? whyNoAddresses(options));
  moveLaw("reports peerConnected after a peer has moved", async ({ add, connect, sockets }) => {
    const [n1] = await connect();
    const moved = await add("n2", { address: sockets.newAddress() }).start();
    const rule = "a transport dials a new address without traffic, and reports peerConnected";
    await n1.expectEvent(connected, rule, () => n1.setAddresses({ n2: moved.address }));
  });

  const outageLaw = lawUnless(options.hasNoPeerLinks ?? options.hasNoWire);
  outageLaw("reports an outage, and redials after failed attempts", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers([]);
    const n2 = await start("n2");
    await n1.expectEvent(connected, "an event peerConnected", () => n1.setPeers(["n2"]));
    const stopPeer = () =>
      n1.expectEvent(
        { type: "peerDisconnected", peer: "n2" },
        "the end of a connection is reported with the event peerDisconnected",
        () => n2.close(),
      );
    await n1.expectEvent(
      { type: "peerUnreachable", peer: "n2" },
      "a transport reconnects without traffic, and reports a failed attempt as peerUnreachable",
      stopPeer,
    );
    // Later retries don't emit events, so the only way to catch a transport that gives up is to
    // wait a while.
    await new Promise((resolve) => {
      setTimeout(resolve, OUTAGE_MS);
    });
    await n1.expectEvent(connected, `${REDIAL_RULE}, after any number of failures`, () =>
      start("n2"),
    );
  });
}
