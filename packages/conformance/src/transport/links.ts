// Tests connection events. Followers don't send messages to each other, so `peerConnected` is the
// only way for one to learn that another has restarted, possibly with a new data directory.

import { assertThat, range } from "../harness.ts";
import type { TransportSuite } from "./session.ts";
import { whyNoAddresses } from "./setup.ts";

export const connected = { type: "peerConnected", peer: "n2" } as const;
export const REDIAL_RULE = "the transport reconnects while idle and emits `peerConnected`";
const OUTAGE_MS = 1000;
/**
 * Enough restarts that a 50 ms backoff would exceed the test's deadline if it doubled each time and
 * was never reset.
 */
const RESTARTS = 8;

export function declareLinks({ lawUnless, options }: TransportSuite): void {
  const law = lawUnless(options.hasNoPeerLinks);
  law("emits peerConnected for every new connection to a peer", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers([]);
    const n2 = await start("n2");
    const onAdding =
      "the transport connects to a new peer without waiting for a message to send, and emits " +
      "`peerConnected`";
    await n1.expectEvent(connected, onAdding, () => n1.setPeers(["n2"]));
    await n2.close();
    await n1.expectEvent(connected, `${REDIAL_RULE} after the peer restarts`, () => start("n2"));
    n1.setPeers([]);
    await n1.expectEvent(connected, onAdding, () => n1.setPeers(["n2"]));
    assertThat(
      n1.events.every((event) => event.type !== "peerConnected" || event.peer === "n2"),
      "every `peerConnected` event names the correct peer",
    );
  });

  law("reconnects just as quickly after a peer has restarted many times", async ({ start }) => {
    const n1 = await start("n1");
    let n2 = await start("n2");
    await n1.reach(n2);
    for (const count of range(1, RESTARTS)) {
      await n2.close();
      n2 = await start("n2");
      await n1.reach(n2, `after restart ${count} (a successful connection must reset the backoff)`);
    }
  });

  const moveLaw = lawUnless(options.hasNoPeerLinks ?? whyNoAddresses(options));
  moveLaw(
    "emits peerConnected after a peer's address changes",
    async ({ add, connect, sockets }) => {
      const [n1] = await connect();
      const moved = await add("n2", { address: sockets.newAddress() }).start();
      const rule =
        "the transport connects to a new address without waiting for a message to send, and " +
        "emits `peerConnected`";
      await n1.expectEvent(connected, rule, () => n1.setAddresses({ n2: moved.address }));
    },
  );

  const outageLaw = lawUnless(options.hasNoPeerLinks ?? options.hasNoWire);
  outageLaw("reports an outage and keeps trying to reconnect", async ({ start }) => {
    const n1 = await start("n1");
    n1.setPeers([]);
    const n2 = await start("n2");
    await n1.expectEvent(connected, "the transport emits `peerConnected`", () =>
      n1.setPeers(["n2"]),
    );
    const stopPeer = () =>
      n1.expectEvent(
        { type: "peerDisconnected", peer: "n2" },
        "the transport emits `peerDisconnected` when a connection closes",
        () => n2.close(),
      );
    await n1.expectEvent(
      { type: "peerUnreachable", peer: "n2" },
      "the transport tries to reconnect while idle, and emits `peerUnreachable` when the " +
        "attempt fails",
      stopPeer,
    );
    // Later retries don't emit events, so the only way to catch a transport that gives up is to
    // wait a while.
    await new Promise((resolve) => {
      setTimeout(resolve, OUTAGE_MS);
    });
    await n1.expectEvent(connected, `${REDIAL_RULE}, no matter how many attempts have failed`, () =>
      start("n2"),
    );
  });
}
