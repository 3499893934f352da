// The transport in memory keeps the contract of all transports, and its links can be cut.

import { transportConformance } from "@quorate/conformance";
import { systemClock } from "@quorate/contracts";
import { describe, expect, test } from "vitest";
import { faultyNetwork, memoryNetwork } from "../src/index.ts";

transportConformance(
  { describe, test },
  {
    name: "memory",
    newNetwork: () => memoryNetwork(),
    hasNoAddresses: "nodes are reached by their ids",
    largestDataBytes: 8 * 1024 * 1024,
    hasNoWire: "messages pass by reference",
    hasNoSizeLimit: "messages pass by reference and have no encoded size",
  },
);

transportConformance(
  { describe, test },
  {
    name: "memory with addresses",
    newNetwork() {
      const network = memoryNetwork();
      return { transport: (_nodeId, { address }) => network.listen(address) };
    },
    hasDiscovery: true,
    largestDataBytes: 8 * 1024 * 1024,
    hasNoWire: "messages pass by reference",
    hasNoSizeLimit: "messages pass by reference and have no encoded size",
  },
);

type Network = ReturnType<typeof memoryNetwork>;
type Transport = ReturnType<Network["transport"]>;
type Message = Parameters<Transport["send"]>[0];

function beat(from: string, to: string): Message {
  return { type: "heartbeatRequest", from, to, term: 1, commitIndex: 0, round: 1 };
}

/** A network whose deliveries wait until `deliverAll`, and a server on it. */
class Stage {
  readonly waiting: (() => void)[] = [];
  readonly log: string[] = [];
  readonly network: Network;

  constructor(maxInFlight?: number) {
    const defer = (deliver: () => void) => {
      this.waiting.push(deliver);
    };
    this.network = memoryNetwork(maxInFlight === undefined ? { defer } : { defer, maxInFlight });
  }

  async start(nodeId: string): Promise<Transport> {
    const transport = this.network.transport(nodeId);
    await transport.start({
      identity: { clusterName: "c", nodeId, incarnation: "i" },
      onMessage: (message) => this.log.push(`${message.from} to ${nodeId}`),
      onEvent: (event) => this.log.push(event.type),
    });
    return transport;
  }

  deliverAll(): readonly string[] {
    for (const deliver of this.waiting.splice(0)) deliver();
    return this.log.splice(0);
  }
}

describe("links in memory", () => {
  test("a cut link carries nothing in its direction until it is healed", async () => {
    const stage = new Stage();
    const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
    stage.network.cut({ from: "n1", to: "n2" });
    n1.send(beat("n1", "n2"));
    n2.send(beat("n2", "n1"));
    expect(stage.deliverAll()).toEqual(["n2 to n1"]);
    stage.network.heal();
    n1.send(beat("n1", "n2"));
    expect(stage.deliverAll()).toEqual(["n1 to n2"]);
  });

  test("a cut also stops messages in flight", async () => {
    const stage = new Stage();
    const [n1] = [await stage.start("n1"), await stage.start("n2")];
    n1.send(beat("n1", "n2"));
    stage.network.cut({ from: "n1", to: "n2" });
    expect(stage.deliverAll()).toEqual([]);
  });

  test("a message in flight does not reach the successor of its receiver", async () => {
    const stage = new Stage();
    const [n1, n2] = [await stage.start("n1"), await stage.start("n2")];
    n1.send(beat("n1", "n2"));
    await n2.close();
    await stage.start("n2");
    expect(stage.deliverAll()).toEqual([]);
  });

  test("messages beyond the limit in flight are dropped and reported", async () => {
    const stage = new Stage(2);
    const [n1] = [await stage.start("n1"), await stage.start("n2")];
    for (let count = 0; count < 3; count += 1) n1.send(beat("n1", "n2"));
    expect(stage.deliverAll()).toEqual(["messagesDropped", "n1 to n2", "n1 to n2"]);
    n1.send(beat("n1", "n2"));
    expect(stage.deliverAll()).toEqual(["n1 to n2"]);
  });

  test("unknown senders have a limit of their own, and leave room for peers", async () => {
    const stage = new Stage(1);
    const [n1, n2, n3] = [
      await stage.start("n1"),
      await stage.start("n2"),
      await stage.start("n3"),
    ];
    n1.setPeers(new Map([["n2", undefined]]));
    stage.deliverAll();
    n3.send(beat("n3", "n1"));
    n3.send(beat("n3", "n1"));
    n2.send(beat("n2", "n1"));
    expect(stage.deliverAll()).toEqual(["messagesDropped", "n3 to n1", "n2 to n1"]);
  });

  test("a link is reported once, and again when it is healed or has moved", async () => {
    const stage = new Stage();
    const [n1] = [await stage.start("n1"), await stage.start("n2")];
    n1.setPeers(new Map([["n2", "here"]]));
    n1.setPeers(new Map([["n2", "here"]]));
    expect(stage.deliverAll()).toEqual(["peerConnected"]);
    stage.network.cut({ from: "n1", to: "n2" });
    expect(stage.deliverAll()).toEqual([]);
    stage.network.heal();
    expect(stage.deliverAll()).toEqual(["peerConnected"]);
    n1.setPeers(new Map([["n2", "there"]]));
    expect(stage.deliverAll()).toEqual(["peerConnected"]);
  });

  test("messages are delivered by reference", async () => {
    const network = memoryNetwork();
    const received: Message[] = [];
    const [n1, n2] = [network.transport("n1"), network.transport("n2")];
    const receiver = (nodeId: string) => ({
      identity: { clusterName: "c", nodeId, incarnation: "i" },
      onMessage: (message: Message) => received.push(message),
      onEvent: () => {},
    });
    await Promise.all([n1.start(receiver("n1")), n2.start(receiver("n2"))]);
    const message = beat("n1", "n2");
    n1.send(message);
    await Promise.resolve();
    expect(received[0]).toBe(message);
  });
});

describe("discovery in memory", () => {
  async function started<Kind extends Transport>(nodeId: string, transport: Kind): Promise<Kind> {
    const identity = { clusterName: "c", nodeId, incarnation: "i" };
    await transport.start({ identity, onMessage: () => {}, onEvent: () => {} });
    return transport;
  }
  const unreachable = { code: "QUORATE_PEER_UNREACHABLE" };

  test("a name has the addresses that the table has at that moment", async () => {
    const network = memoryNetwork();
    const { discovery } = await started("n1", network.listen("a:1"));
    expect(await discovery.resolve("app:1")).toEqual([]);
    network.dns.set("app:1", ["a:1", "b:1"]);
    expect(await discovery.resolve("app:1")).toEqual(["a:1", "b:1"]);
    network.dns.set("app:1", (askedBy) => [askedBy]);
    expect(await discovery.resolve("app:1")).toEqual(["a:1"]);
    network.dns.set("app:1", () => expect.unreachable());
    await expect(discovery.resolve("app:1")).rejects.toMatchObject({
      code: "QUORATE_LOOKUP_FAILED",
    });
  });

  test.each([
    { from: "n1", to: "n2" },
    { from: "b:1", to: "a:1" },
  ])("a node does not respond while the link from $from to $to is cut", async (link) => {
    const network = memoryNetwork();
    const { discovery } = await started("n1", network.listen("a:1"));
    await started("n2", network.listen("b:1"));
    network.cut(link);
    await expect(discovery.identify("b:1")).rejects.toMatchObject(unreachable);
    network.heal();
    expect(await discovery.identify("b:1")).toEqual({
      nodeId: "n2",
      ownAddress: "a:1",
      isCopy: false,
    });
  });

  test("a node behind the partition of a faulty network does not respond", async () => {
    const network = memoryNetwork();
    const faults = faultyNetwork({ clock: systemClock });
    const { discovery } = await started("n1", faults.wrap(network.listen("a:1")));
    await started("n2", network.listen("b:1"));
    faults.partition(["n1"], ["n2"]);
    await expect(discovery?.identify("b:1")).rejects.toMatchObject(unreachable);
  });

  test("a new node replaces the earlier one at its address", async () => {
    const network = memoryNetwork();
    const { discovery } = await started("n1", network.listen("a:1"));
    await started("n2", network.listen("b:1"));
    await started("n3", network.listen("b:1"));
    expect(await discovery.identify("b:1")).toMatchObject({ nodeId: "n3" });
  });

  test("a message to an outdated address is lost", async () => {
    const stage = new Stage();
    const n1 = await stage.start("n1");
    await started("n2", stage.network.listen("b:1"));
    n1.setPeers(new Map([["n2", "old:1"]]));
    n1.send(beat("n1", "n2"));
    expect(stage.waiting).toEqual([]);
  });
});
