// Tests of `setPeers`: a transport exchanges messages only with the current peers, which may change at any time.

import { assertEqual, assertThat, eventually, type TestFramework } from "./harness.ts";
import { heartbeat, sessionTest, type TestServer, type TransportConformance } from "./transport-session.ts";

/** Declares the tests of `setPeers`. */
export function declareMembership(framework: TestFramework, options: TransportConformance): void {
  sessionTest(framework, options, {
    title: "delivers no messages of a removed peer until it is added again",
    body: async (session) => {
      const [n1, n2, n3] = [await session.start("n1"), await session.start("n2"), await session.start("n3")];
      await session.untilDelivered(n2, n1);
      n1.transport.setPeers(peers("n3"));
      for (let round = 1; round <= 20; round += 1) {
        n2.transport.send(heartbeat({ from: "n2", to: "n1", round }));
        await session.untilDelivered(n3, n1);
      }
      assertEqual(plainRounds(n1), [], "rounds delivered from a removed peer");
      n1.transport.setPeers(peers("n2", "n3"));
      await session.untilDelivered(n2, n1);
    },
  });
  sessionTest(framework, options, {
    title: "sends no messages to a removed peer until it is added again",
    body: async (session) => {
      const [n1, n2, n3] = [await session.start("n1"), await session.start("n2"), await session.start("n3")];
      await session.untilDelivered(n1, n2);
      n1.transport.setPeers(peers("n3"));
      for (let round = 1; round <= 20; round += 1) {
        n1.transport.send(heartbeat({ from: "n1", to: "n2", round }));
        await session.untilDelivered(n1, n3);
      }
      assertEqual(plainRounds(n2), [], "rounds sent to a removed peer");
      n1.transport.setPeers(peers("n2", "n3"));
      await session.untilDelivered(n1, n2);
    },
  });
  sessionTest(framework, options, {
    title: "uses the peers that were set before start, and accepts a new one later",
    body: async (session) => {
      const [n2, n3] = [await session.start("n2"), await session.start("n3")];
      const n1 = session.add("n1");
      n1.transport.setPeers(peers("n1", "n3"));
      await n1.start({});
      for (let round = 1; round <= 20; round += 1) {
        n2.transport.send(heartbeat({ from: "n2", to: "n1", round }));
        await session.untilDelivered(n3, n1);
      }
      assertEqual(plainRounds(n1), [], "rounds delivered from a future peer");
      n1.transport.setPeers(peers("n1", "n2", "n3"));
      await session.untilDelivered(n2, n1);
      await session.untilDelivered(n1, n2);
    },
  });
  declareRefusals(framework, options);
}

function declareRefusals(framework: TestFramework, options: TransportConformance): void {
  sessionTest(framework, options, {
    title: "reports to a refused server the index as of which it is not a peer",
    skipReason: options.hasNoRefusals,
    body: async (session) => {
      const [n1, n2] = [await session.start("n1"), await session.start("n2")];
      n2.transport.setPeers(peers("n1", "n2"), 3);
      await session.untilDelivered(n2, n1);
      for (const index of [9, 12]) {
        n1.transport.setPeers(peers("n1", "n3"), index);
        await eventually(() => {
          for (let round = 1; round <= 20; round += 1) n2.transport.send(heartbeat({ from: "n2", to: "n1", round }));
          return refusalsOf(n2).includes(index);
        }, `an event with configurationIndex ${index}`);
      }
      // The end of a connection and the first failed attempt after it are two changes.
      assertThat(refusalsOf(n2).length <= 4, "a refusal is reported once for each change, not for each message");
    },
  });
}

/** Returns the indexes as of which n1 has refused this server. */
function refusalsOf({ events }: TestServer): readonly number[] {
  return events.flatMap((event) => {
    const isFailure = event.type === "peerUnreachable" || event.type === "peerDisconnected";
    if (!isFailure || event.peer !== "n1" || event.code !== "QUORATE_PEER_UNKNOWN") return [];
    return event.configurationIndex ?? [];
  });
}

function peers(...nodeIds: readonly string[]): ReadonlyMap<string, undefined> {
  return new Map(nodeIds.map((nodeId) => [nodeId, undefined]));
}

/** Returns the rounds of the received messages, without markers. */
function plainRounds(server: TestServer): readonly number[] {
  return server.rounds().filter((round) => round < 1_000_000);
}
