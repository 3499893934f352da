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

  law("reaches an added peer at its address, and keeps its other peers", async (session) => {
    const [n1, n2] = await session.connect();
    n1.setPeers(["n2"]);
    const n3 = await session.start("n3");
    n1.sendHeartbeats("n2", 1);
    n1.setPeers(["n2", "n3"]);
    n1.sendHeartbeats("n3", 2);
    await untilRound(n3, 2, "a message reaches an added peer at the address that setPeers gave");
    await untilRound(n2, 1, "a call of setPeers loses no message to a peer that stays");
    assertEqual(n1.countEvents("peerDisconnected"), 0, "the disconnects of a peer that stays");
  });

  law("follows a peer that moves, even if its old process still runs", async (session) => {
    const [n1, old] = await session.connect();
    const moved = await session.add("n2", { address: session.sockets.newAddress() }).start();
    n1.setAddresses({ n2: moved.address });
    for (const round of range(1, 20)) {
      n1.sendHeartbeats("n2", round);
      await untilRound(moved, round, "a message reaches a moved peer at its new address");
    }
    assertOnlyMarkers(old, "the old address of a moved peer is no longer used");
  });

  law("follows a peer that moves while it is unreachable", async (session) => {
    const [n1, n2] = await session.connect();
    await n2.close();
    n1.sendHeartbeats("n2", 1);
    const moved = await session.add("n2", { address: session.sockets.newAddress() }).start();
    n1.setAddresses({ n2: moved.address });
    const atOldAddress = await session.start("n2");
    for (const round of range(2, 20)) {
      n1.sendHeartbeats("n2", round);
      await untilRound(moved, round, "a message reaches a moved peer at its new address");
    }
    assertOnlyMarkers(atOldAddress, "the old address of a moved peer is no longer used");
  });

  law("delivers nothing to another node that has the address of a peer", async ({ start }) => {
    const n1 = await start("n1");
    const n3 = await start("n3");
    n1.setAddresses({ n2: n3.address, n3: n3.address });
    for (const round of range(1, 20)) {
      n1.sendHeartbeats("n2", round);
      await n1.reach(n3);
    }
    assertOnlyMarkers(n3, "a node receives only the messages that are addressed to its node id");
  });
}

/**
 * Factories for each kind of unusable address. Each one is given a free address, which it may use
 * or ignore.
 */
const unusableAddresses: Readonly<Record<string, (unused: string) => string | undefined>> = {
  "an address at which nothing listens": (unused) => unused,
  // DNS labels are limited to 63 characters, so this lookup fails without contacting a name server.
  "a host that does not resolve": () => `${"x".repeat(64)}.invalid:7100`,
  "an invalid address": () => "not an address",
  "a port out of range": () => "127.0.0.1:70000",
  "a missing address": () => undefined,
};

function declareUnusable({ lawUnless, options }: TransportSuite): void {
  const law = lawUnless(whyNoAddresses(options) ?? options.hasNoWire);

  for (const [what, addressFrom] of Object.entries(unusableAddresses)) {
    law(`continues after ${what}, and uses the corrected address`, async (session) => {
      const n1 = await session.start("n1");
      const n3 = await session.start("n3");
      const dial = () => {
        n1.setAddresses({ n2: addressFrom(session.sockets.newAddress()), n3: n3.address });
        n1.sendHeartbeats("n2", 1);
      };
      const rule = `${what} is reported with the event peerUnreachable`;
      if (options.hasNoPeerLinks !== undefined) dial();
      else await n1.expectEvent({ type: "peerUnreachable", peer: "n2" }, rule, dial);
      await n1.reach(n3, `although another peer has ${what}`);
      const n2 = await session.start("n2");
      n1.setPeers(["n2", "n3"]);
      n1.sendHeartbeats("n2", 2);
      await untilRound(n2, 2, "a message that is sent directly after a correction arrives");
    });
  }

  law("rejects the start at an address in use, or waits for its release", async (session) => {
    const n1 = await session.start("n1");
    const n2 = session.add("n2", { address: n1.address });
    let hasSettled = false;
    const starting = failureOf(n2.start()).finally(() => {
      hasSettled = true;
    });
    const isWaiting = () => n2.events.some((event) => codeOf(event) === IN_USE);
    await eventually(
      () => hasSettled || isWaiting(),
      `start at an address in use rejects with ${IN_USE}, or reports an incident with that code`,
    );
    if (hasSettled) {
      const failure = await starting;
      assertThat(failure !== undefined, `start at an address in use rejects with ${IN_USE}`);
      assertCode(failure.reason, IN_USE, "start at an address in use");
    }
    await withDeadline(n2.transport.close(), "close resolves after a start that has not succeeded");
    await withDeadline(starting, "close ends a start that waits for its address");
  });
}

function untilRound(node: TestNode, round: number, rule: string): Promise<void> {
  return eventually(() => node.rounds().includes(round), rule);
}
