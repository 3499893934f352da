// Tests address-based discovery, which lets a node find out who is listening at an address and what
// its own address is.

import type { Discovery } from "@quorate/contracts";
import { assertEqual, assertRejects, assertThat, failureOf, withDeadline } from "../harness.ts";
import type { TransportSuite } from "./session.ts";
import type { TestNode } from "./test-node.ts";

/** Registers the discovery tests, which only run if the `hasDiscovery` option is set. */
export function declareDiscovery(suite: TransportSuite): void {
  const { hasDiscovery = false } = suite.options;
  if (!hasDiscovery) {
    suite.law("doesn't support discovery unless the hasDiscovery option is set", ({ add }) => {
      const { discovery } = add("n1").transport;
      assertThat(
        discovery === undefined,
        "the `hasDiscovery` option is set, because the transport has a `discovery` property",
      );
    });
  }
  const law = suite.lawUnless(
    hasDiscovery
      ? undefined
      : "the transport doesn't support discovery, so nodes must be given `id` and `members`",
  );
  const identify = (from: TestNode, to: TestNode) => discoveryOf(from).identify(to.address);

  law(
    "identifies a node that isn't a peer without delivering any messages to it",
    async ({ start }) => {
      const n1 = await start("n1");
      const n2 = await start("n2");
      n1.setPeers([]);
      n2.setPeers([]);
      assertEqual((await identify(n1, n2)).nodeId, "n2", "the node ID");
      assertEqual(n2.messages, [], "the messages delivered to the identified node");
    },
  );

  law("identifies itself at its own address", async ({ start }) => {
    const n1 = await start("n1");
    const eventsBefore = n1.events.length;
    assertEqual((await identify(n1, n1)).nodeId, "n1", "the node ID");
    assertEqual(n1.events.slice(eventsBefore), [], "the emitted events");
  });

  law(
    "distinguishes a copy of the node from the node itself and from other nodes",
    async ({ start }) => {
      const n1 = await start("n1");
      const other = await start("n2");
      const copy = await start("n3", { nodeId: "n1", incarnation: "n1-i" });
      assertEqual((await identify(n1, n1)).isCopy, false, "`isCopy` for the node itself");
      assertEqual((await identify(n1, other)).isCopy, false, "`isCopy` for another node");
      assertEqual((await identify(n1, copy)).isCopy, true, "`isCopy` for a copy of the node");
    },
  );

  law("returns an ownAddress that the other node can connect to", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    const { ownAddress } = await identify(n1, n2);
    assertEqual((await discoveryOf(n2).identify(ownAddress)).nodeId, "n1", "the node ID");
    n2.setAddresses({ n1: ownAddress });
    await n2.reach(n1);
  });

  law("rejects an address where a node is no longer listening", async ({ connect }) => {
    const [n1, n2] = await connect();
    await n2.close();
    await assertRejects(
      discoveryOf(n1).identify(n2.address),
      "QUORATE_PEER_UNREACHABLE",
      "identify",
    );
  });

  law("distinguishes a node in another cluster from an unreachable one", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2", { clusterName: "c-2" });
    await assertRejects(identify(n1, n2), "QUORATE_CLUSTER_MISMATCH", "identify");
  });

  law("resolves a node's address to that same address", async ({ connect }) => {
    const [n1, n2] = await connect();
    assertEqual(await discoveryOf(n1).resolve(n2.address), [n2.address], "the resolved addresses");
  });

  law("close() settles in-flight requests and rejects later ones", async ({ connect }) => {
    const [n1, n2] = await connect();
    const inFlight = failureOf(identify(n1, n2));
    await n1.close();
    await withDeadline(inFlight, "the in-flight request settles");
    await assertRejects(identify(n1, n2), "QUORATE_CLOSED", "identify");
    await assertRejects(discoveryOf(n1).resolve(n2.address), "QUORATE_CLOSED", "resolve");
  });
}

export function discoveryOf({ transport }: TestNode): Discovery {
  assertThat(
    transport.discovery !== undefined,
    "the transport has a `discovery` property, as the suite's options say it should",
  );
  return transport.discovery;
}
