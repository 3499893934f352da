// Tests broker-based discovery, where nodes find each other without being given any addresses.

import type { FoundNode } from "@quorate/contracts";
import { assertEqual, assertRejects, assertThat, failureOf, withDeadline } from "../harness.ts";
import { discoveryOf } from "./discovery.ts";
import type { TransportSuite } from "./session.ts";
import type { TestNode } from "./test-node.ts";

/**
 * Lookups are retried because any single one may miss a slow node or include one that has just
 * closed.
 */
const MAX_LOOKUPS = 20;

/** Registers the discovery tests for transports that set `usesBroker`. */
export function declareBrokerDiscovery(suite: TransportSuite): void {
  suite.law(
    "finds every node in its own cluster and no others, including itself and non-peers",
    async ({ start }) => {
      const n1 = await start("n1");
      const n2 = await start("n2");
      await start("n3", { clusterName: "c-2" });
      n1.setPeers([]);
      n2.setPeers([]);
      const ids = (await findNodes(n1, 2)).map(({ nodeId }) => nodeId);
      assertEqual(ids.toSorted(), ["n1", "n2"], "the discovered node IDs");
      assertEqual(n2.messages, [], "the messages delivered to a discovered node");
      assertEqual(discoveryOf(n1).usesBroker, true, "usesBroker");
    },
  );

  suite.law(
    "distinguishes a copy of the node from the node itself and from other nodes",
    async ({ start }) => {
      const n1 = await start("n1");
      await start("n2");
      await start("n3", { nodeId: "n1", incarnation: "n1-i" });
      const copies = (await findNodes(n1, 3)).filter(({ isCopy }) => isCopy);
      assertEqual(
        copies.map(({ nodeId }) => nodeId),
        ["n1"],
        "the nodes with `isCopy` set",
      );
    },
  );

  suite.law("finds a node at its ownAddress until the node closes", async ({ connect }) => {
    const [n1, n2] = await connect();
    const [found] = await findNodes(n2, 2);
    const address = found?.ownAddress ?? "";
    assertThat(/^[^@]+@[^@]+$/.test(address), "`ownAddress` has the form process@host");
    assertEqual((await discoveryOf(n1).identify(address)).nodeId, "n2", "the node ID");
    await n2.close();
    await assertRejects(discoveryOf(n1).identify(address), "QUORATE_PEER_UNREACHABLE", "identify");
    await findNodes(n1, 1);
  });

  suite.law("close() settles in-flight lookups and rejects later ones", async ({ start }) => {
    const n1 = await start("n1");
    const inFlight = failureOf(discoveryOf(n1).resolve(""));
    await n1.close();
    await withDeadline(inFlight, "the in-flight lookup settles");
    await assertRejects(discoveryOf(n1).resolve(""), "QUORATE_CLOSED", "resolve");
    await assertRejects(discoveryOf(n1).identify("1@host"), "QUORATE_CLOSED", "identify");
  });
}

/** Retries the lookup until it returns `count` addresses, then identifies the node at each one. */
export async function findNodes(node: TestNode, count: number): Promise<readonly FoundNode[]> {
  const discovery = discoveryOf(node);
  let addresses: readonly string[] = [];
  for (let lookups = 0; lookups < MAX_LOOKUPS && addresses.length !== count; lookups += 1) {
    addresses = await discovery.resolve("");
  }
  assertEqual(addresses.length, count, "the number of addresses");
  return Promise.all(addresses.map((address) => discovery.identify(address)));
}
