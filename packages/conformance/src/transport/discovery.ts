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
    suite.law("has no discovery, because the option hasDiscovery is not set", ({ add }) => {
      const { discovery } = add("n1").transport;
      assertThat(discovery === undefined, "hasDiscovery is set for a transport with discovery");
    });
  }
  const law = suite.lawUnless(
    hasDiscovery ? undefined : "it has no discovery, so nodes need id and members",
  );
  const identify = (from: TestNode, to: TestNode) => discoveryOf(from).identify(to.address);

  law("identifies a node that is not a peer, and delivers nothing to it", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    n1.setPeers([]);
    n2.setPeers([]);
    assertEqual((await identify(n1, n2)).nodeId, "n2", "the node id");
    assertEqual(n2.messages, [], "the messages of the identified node");
  });

  law("identifies the node itself at its own address", async ({ start }) => {
    const n1 = await start("n1");
    const eventsBefore = n1.events.length;
    assertEqual((await identify(n1, n1)).nodeId, "n1", "the node id");
    assertEqual(n1.events.slice(eventsBefore), [], "the events");
  });

  law("distinguishes a copy of the node from itself and from others", async ({ start }) => {
    const n1 = await start("n1");
    const other = await start("n2");
    const copy = await start("n3", { nodeId: "n1", incarnation: "n1-i" });
    assertEqual((await identify(n1, n1)).isCopy, false, "isCopy of the node itself");
    assertEqual((await identify(n1, other)).isCopy, false, "isCopy of another node");
    assertEqual((await identify(n1, copy)).isCopy, true, "isCopy of a copy");
  });

  law("returns an own address at which the found node reaches it", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2");
    const { ownAddress } = await identify(n1, n2);
    assertEqual((await discoveryOf(n2).identify(ownAddress)).nodeId, "n1", "the node id");
    n2.setAddresses({ n1: ownAddress });
    await n2.reach(n1);
  });

  law("rejects an address at which no node listens any more", async ({ connect }) => {
    const [n1, n2] = await connect();
    await n2.close();
    await assertRejects(
      discoveryOf(n1).identify(n2.address),
      "QUORATE_PEER_UNREACHABLE",
      "identify",
    );
  });

  law("distinguishes a node of another cluster from no response", async ({ start }) => {
    const n1 = await start("n1");
    const n2 = await start("n2", { clusterName: "c-2" });
    await assertRejects(identify(n1, n2), "QUORATE_CLUSTER_MISMATCH", "identify");
  });

  law("resolves the address of a node to itself", async ({ connect }) => {
    const [n1, n2] = await connect();
    assertEqual(await discoveryOf(n1).resolve(n2.address), [n2.address], "the addresses");
  });

  law("settles a request in flight at close, and rejects later ones", async ({ connect }) => {
    const [n1, n2] = await connect();
    const inFlight = failureOf(identify(n1, n2));
    await n1.close();
    await withDeadline(inFlight, "the request in flight settles");
    await assertRejects(identify(n1, n2), "QUORATE_CLOSED", "identify");
    await assertRejects(discoveryOf(n1).resolve(n2.address), "QUORATE_CLOSED", "resolve");
  });
}

export function discoveryOf({ transport }: TestNode): Discovery {
  assertThat(transport.discovery !== undefined, "the transport has discovery, as its setup says");
  return transport.discovery;
}
