// Tests how a transport handles the addresses passed to `setPeers`. Members can move between hosts,
// and their addresses come from operators and from the log, so they may be stale or simply wrong.

import { codeOf } from "@quorate/contracts";
import {
  assertCode,
  assertEqual,
  assertThat,
  eventually,
  failureOf,
  range,
  withDeadline,
} from "../harness.ts";
import type { TransportSuite } from "./session.ts";
import { whyNoAddresses } from "./setup.ts";
import { assertOnlyMarkers, type TestNode } from "./test-node.ts";

const IN_USE = "QUORATE_ADDRESS_IN_USE";

export function declareAddresses(suite: TransportSuite): void {
  declareMoves(suite);
  declareUnusable(suite);
}

function declareMoves({ lawUnless, options }: TransportSuite): void {
  const law = lawUnless(whyNoAddresses(options));

  law("connects to a new peer without disturbing existing ones", async (session) => {
    const [n1, n2] = await session.connect();
    n1.setPeers(["n2"]);
    const n3 = await session.start("n3");
    n1.sendHeartbeats("n2", 1);
    n1.setPeers(["n2", "n3"]);
    n1.sendHeartbeats("n3", 2);
    await untilRound(n3, 2, "a message reaches the new peer at the address passed to `setPeers`");
    await untilRound(n2, 1, "calling `setPeers` doesn't drop messages to an unchanged peer");
    assertEqual(
      n1.countEvents("peerDisconnected"),
      0,
      "the number of `peerDisconnected` events for an unchanged peer",
    );
  });

  law(
    "switches to a peer's new address, even if the old process is still running",
    async (session) => {
      const [n1, old] = await session.connect();
      const moved = await session.add("n2", { address: session.sockets.newAddress() }).start();
      n1.setAddresses({ n2: moved.address });
      for (const round of range(1, 20)) {
        n1.sendHeartbeats("n2", round);
        await untilRound(moved, round, "a message reaches the peer at its new address");
      }
      assertOnlyMarkers(old, "nothing is sent to the peer's old address");
    },
  );

  law(
    "switches to a peer's new address if it changes while the peer is unreachable",
    async (session) => {
      const [n1, n2] = await session.connect();
      await n2.close();
      n1.sendHeartbeats("n2", 1);
      const moved = await session.add("n2", { address: session.sockets.newAddress() }).start();
      n1.setAddresses({ n2: moved.address });
      const atOldAddress = await session.start("n2");
      for (const round of range(2, 20)) {
        n1.sendHeartbeats("n2", round);
        await untilRound(moved, round, "a message reaches the peer at its new address");
      }
      assertOnlyMarkers(atOldAddress, "nothing is sent to the peer's old address");
    },
  );

  law(
    "doesn't deliver a peer's messages to a different node at the same address",
    async ({ start }) => {
      const n1 = await start("n1");
      const n3 = await start("n3");
      n1.setAddresses({ n2: n3.address, n3: n3.address });
      for (const round of range(1, 20)) {
        n1.sendHeartbeats("n2", round);
        await n1.reach(n3);
      }
      assertOnlyMarkers(n3, "a node only receives messages addressed to its own node ID");
    },
  );
}

/**
 * Factories for each kind of unusable address. Each one is given a free address, which it may use
 * or ignore.
 */
const unusableAddresses: Readonly<Record<string, (unused: string) => string | undefined>> = {
  "an address where nothing is listening": (unused) => unused,
  // DNS labels are limited to 63 characters, so this lookup fails without contacting a name server.
  "a hostname that doesn't resolve": () => `${"x".repeat(64)}.invalid:7100`,
  "an invalid address": () => "not an address",
  "an out-of-range port": () => "127.0.0.1:70000",
  "a missing address": () => undefined,
};

function declareUnusable({ lawUnless, options }: TransportSuite): void {
  const law = lawUnless(whyNoAddresses(options) ?? options.hasNoWire);

  for (const [what, addressFrom] of Object.entries(unusableAddresses)) {
    law(`tolerates ${what}, and connects once it's corrected`, async (session) => {
      const n1 = await session.start("n1");
      const n3 = await session.start("n3");
      const dial = () => {
        n1.setAddresses({ n2: addressFrom(session.sockets.newAddress()), n3: n3.address });
        n1.sendHeartbeats("n2", 1);
      };
      const rule = `${what} is reported with a \`peerUnreachable\` event`;
      if (options.hasNoPeerLinks !== undefined) dial();
      else await n1.expectEvent({ type: "peerUnreachable", peer: "n2" }, rule, dial);
      await n1.reach(n3, `even though another peer has ${what}`);
      const n2 = await session.start("n2");
      n1.setPeers(["n2", "n3"]);
      n1.sendHeartbeats("n2", 2);
      await untilRound(n2, 2, "a message sent immediately after correcting the address arrives");
    });
  }

  law("start() either rejects or waits if its address is in use", async (session) => {
    const n1 = await session.start("n1");
    const n2 = session.add("n2", { address: n1.address });
    let hasSettled = false;
    const starting = failureOf(n2.start()).finally(() => {
      hasSettled = true;
    });
    const isWaiting = () => n2.events.some((event) => codeOf(event) === IN_USE);
    await eventually(
      () => hasSettled || isWaiting(),
      `if the address is in use, \`start\` either rejects with ${IN_USE} or emits an event ` +
        "with that code",
    );
    if (hasSettled) {
      const failure = await starting;
      assertThat(
        failure !== undefined,
        `\`start\` rejects with ${IN_USE} if the address is in use`,
      );
      assertCode(failure.reason, IN_USE, "`start` on an address that's in use");
    }
    await withDeadline(n2.transport.close(), "`close` resolves even if `start` hasn't succeeded");
    await withDeadline(
      starting,
      "`close` settles a `start` call that's still waiting for its address",
    );
  });
}

function untilRound(node: TestNode, round: number, rule: string): Promise<void> {
  return eventually(() => node.rounds().includes(round), rule);
}
