// Tests each fault of the faulty network, and that it changes nothing while no fault is set.

import { transportConformance } from "@quorate/conformance";
import type { Transport } from "@quorate/contracts";
import { describe, expect, test, vi } from "vitest";
import {
  faultyNetwork,
  type FaultyNetworkOptions,
  memoryNetwork,
  VirtualClock,
} from "../src/index.ts";

transportConformance(
  { describe, test },
  {
    name: "a faulty network without faults",
    newNetwork: () => {
      const [network, faults] = [memoryNetwork(), faultyNetwork({ clock: new VirtualClock() })];
      return { transport: (nodeId) => faults.wrap(network.transport(nodeId)) };
    },
    largestDataBytes: 8 * 1024 * 1024,
    hasNoAddresses: "nodes are reached by their ids",
    hasNoWire: "messages pass by reference",
    hasNoSizeLimit: "messages pass by reference and have no encoded size",
  },
);

/** Starts three servers on a faulty network, and logs every message that arrives. */
async function makeStage(options: Partial<FaultyNetworkOptions> = {}) {
  const clock = new VirtualClock();
  const faults = faultyNetwork({ clock, ...options });
  const network = memoryNetwork();
  const log: string[] = [];
  const start = async (nodeId: string) => {
    const transport = faults.wrap(network.transport(nodeId));
    await transport.start({
      identity: { clusterName: "c", nodeId, incarnation: "i" },
      onMessage: (message) =>
        log.push(
          `${message.from}>${nodeId} ${message.type === "heartbeatRequest" ? message.round : ""}`,
        ),
      onEvent: (event) => log.push(event.type),
    });
    const send = (to: string, round: number) =>
      transport.send({
        type: "heartbeatRequest",
        from: nodeId,
        to,
        term: 1,
        commitIndex: 0,
        round,
      });
    return { transport, send };
  };
  const arrived = async () => {
    await Promise.resolve();
    return log.splice(0);
  };
  const [n1, n2, n3] = [await start("n1"), await start("n2"), await start("n3")];
  return { clock, faults, arrived, n1, n2, n3 };
}

describe("a faulty network", () => {
  test("loses messages in the given direction, and counts them", async () => {
    const { faults, arrived, n1, n2 } = await makeStage();
    faults.set({ from: "n1", to: "n2" }, { drop: 1 });
    n1.send("n2", 1);
    n1.send("n3", 2);
    n2.send("n1", 3);
    expect(await arrived()).toEqual(["n1>n3 2", "n2>n1 3"]);
    expect(faults.counts.dropped).toBe(1);
  });

  test("drops messages with the given probability", async () => {
    let count = 0;
    const random = () => (count++ % 10) / 10;
    const { faults, arrived, n1 } = await makeStage({ random });
    faults.set({}, { drop: 0.3 });
    for (let round = 1; round <= 100; round += 1) n1.send("n2", round);
    expect(faults.counts.dropped).toBeGreaterThan(0);
    expect((await arrived()).length).toBe(100 - faults.counts.dropped);
  });

  test("duplicates messages", async () => {
    const { faults, arrived, n1 } = await makeStage();
    faults.set({ to: "n2" }, { duplicate: 1 });
    n1.send("n2", 1);
    expect(await arrived()).toEqual(["n1>n2 1", "n1>n2 1"]);
  });

  test("delays messages by a time within the given bounds", async () => {
    const { clock, faults, arrived, n1 } = await makeStage({ random: () => 0.5 });
    faults.set({ from: "n1" }, { delayMs: [10, 30] });
    n1.send("n2", 1);
    clock.runSync(19);
    expect(await arrived()).toEqual([]);
    clock.runSync(1);
    expect(await arrived()).toEqual(["n1>n2 1"]);
  });

  test("lets the next message overtake, or sends after a while if there is none", async () => {
    const { clock, faults, arrived, n1 } = await makeStage({ holdMs: 50 });
    faults.set({}, { reorder: 1 });
    n1.send("n2", 1);
    n1.send("n2", 2);
    expect(await arrived()).toEqual(["n1>n2 2", "n1>n2 1"]);
    n1.send("n2", 3);
    clock.runSync(49);
    expect(await arrived()).toEqual([]);
    clock.runSync(1);
    expect(await arrived()).toEqual(["n1>n2 3"]);
  });

  test("keeps the groups of a partition apart in both directions, including messages in flight, until it heals", async () => {
    const { clock, faults, arrived, n1, n2, n3 } = await makeStage({ random: () => 0.5 });
    faults.set({ from: "n3" }, { delayMs: [10, 10] });
    n3.send("n1", 1);
    faults.partition(["n1"], ["n2", "n3"]);
    n1.send("n2", 2);
    n2.send("n1", 3);
    n2.send("n3", 4);
    clock.runSync(10);
    expect(await arrived()).toEqual(["n2>n3 4"]);
    faults.heal();
    n1.send("n2", 5);
    n3.send("n1", 6);
    expect(await arrived()).toEqual(["n1>n2 5", "n3>n1 6"]);
    expect(faults.counts.cut).toBe(3);
  });

  test("cuts one direction alone, including messages in flight, until it heals", async () => {
    const { clock, faults, arrived, n1, n2 } = await makeStage();
    faults.set({ from: "n1" }, { delayMs: [10, 10] });
    n1.send("n2", 1);
    faults.cut({ from: "n1", to: "n2" });
    n1.send("n2", 2);
    n1.send("n3", 3);
    n2.send("n1", 4);
    clock.runSync(10);
    expect(await arrived()).toEqual(["n2>n1 4", "n1>n3 3"]);
    expect(faults.counts).toMatchObject({ cut: 2, dropped: 0 });
    faults.heal();
    n1.send("n2", 5);
    expect(await arrived()).toEqual(["n1>n2 5"]);
  });

  test("stops messages across a partition that is set only at the receiver", async () => {
    const network = memoryNetwork();
    const faults = faultyNetwork({ clock: new VirtualClock() });
    const received: unknown[] = [];
    const [n1, n2] = [network.transport("n1"), faults.wrap(network.transport("n2"))];
    const receiver = (nodeId: string) => ({
      identity: { clusterName: "c", nodeId, incarnation: "i" },
      onMessage: (message: unknown) => received.push(message),
      onEvent: () => {},
    });
    await Promise.all([n1.start(receiver("n1")), n2.start(receiver("n2"))]);
    faults.partition(["n1"], ["n2"]);
    n1.send({ type: "heartbeatRequest", from: "n1", to: "n2", term: 1, commitIndex: 0, round: 1 });
    await Promise.resolve();
    expect(received).toEqual([]);
  });

  test("the latest faults of a direction apply, and an empty object removes them", async () => {
    const { faults, arrived, n1 } = await makeStage();
    faults.set({ from: "n1", to: "n2" }, { drop: 1 });
    faults.set({ from: "n1", to: "n2" }, {});
    n1.send("n2", 1);
    expect(await arrived()).toEqual(["n1>n2 1"]);
  });

  test("drops and reports messages beyond maxWaiting", async () => {
    const { clock, faults, arrived, n1 } = await makeStage({ maxWaiting: 2 });
    faults.set({}, { delayMs: [10, 10] });
    for (const round of [1, 2, 3]) n1.send("n2", round);
    expect(await arrived()).toEqual(["messagesDropped"]);
    clock.runSync(10);
    expect(await arrived()).toEqual(["n1>n2 1", "n1>n2 2"]);
    expect(faults.counts.overflowed).toBe(1);
  });

  test("leaves no timer and sends nothing when its transport is closed", async () => {
    const { clock, faults, arrived, n1 } = await makeStage({ maxWaiting: 2 });
    faults.set({}, { delayMs: [10, 10], reorder: 1 });
    n1.send("n2", 1);
    n1.send("n2", 2);
    await n1.transport.close();
    expect(clock.dueTimesMs).toEqual([]);
    clock.runSync(100);
    expect(await arrived()).toEqual([]);
  });
});

test("a wrapper passes on the optional settings of the transport and its receiver", async () => {
  const warnings: string[] = [];
  const inner: Transport = {
    maxMessageBytes: 1024,
    warnings,
    discovery: { usesBroker: true, resolve: async () => [], identify: () => Promise.reject() },
    start: async () => void warnings.push("the connection isn't encrypted"),
    setPeers() {},
    send() {},
    close: async () => {},
  };
  const start = vi.spyOn(inner, "start");
  const transport = faultyNetwork({ clock: new VirtualClock() }).wrap(inner);
  const identity = { clusterName: "c", nodeId: "n1", incarnation: "i" };
  await transport.start({ identity, hasNamedMembers: true, onMessage() {}, onEvent() {} });

  expect.soft(transport.warnings).toEqual(["the connection isn't encrypted"]);
  expect.soft(transport.discovery?.usesBroker).toBe(true);
  expect.soft(start.mock.lastCall?.[0].hasNamedMembers).toBe(true);
});
