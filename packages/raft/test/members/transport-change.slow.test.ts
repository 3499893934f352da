// Changing a cluster's transport with `bridgeTransports`, and what happens if a step is skipped.

import { deserialize, serialize } from "node:v8";
import type { Codec, Transport, TransportReceiver } from "@quorate/contracts";
import { memoryNetwork } from "@quorate/memory";
import { expect, onTestFinished, test } from "vitest";
import { bridgeTransports } from "../../src/index.ts";
import { addressOf, Fleet, type Instance, reported } from "../support/fleet.ts";
import { startMember } from "../support/member.ts";

type Step = "old" | "listen on both" | "send on new" | "new";

const members = { n1: addressOf(1), n2: addressOf(2), n3: addressOf(3) };
const outOfStep = { message: expect.stringContaining("out of step in a transport change") };

const compact: Codec = { name: "compact", version: 1, encode: serialize, decode: deserialize };
const hex: Codec = {
  name: "hex",
  version: 1,
  encode: (envelope) => Buffer.from(serialize(envelope).toString("hex")),
  decode: (bytes) => deserialize(Buffer.from(Buffer.from(bytes).toString(), "hex")),
};

async function startCluster(first: Step) {
  const fleet = new Fleet(startMember);
  const newNetwork = memoryNetwork();
  const nodes = new Map<number, Instance>();
  onTestFinished(() => fleet.crash());
  const start = async (number: number, step: Step, wrap = (each: Transport) => each) => {
    const old = { ...fleet.transport(number), codec: compact };
    const next = wrap(newNetwork.listen(addressOf(number)));
    const sendOn = step === "send on new" ? "new" : "old";
    const single = { old, new: next }[step as string];
    const transport = single ?? bridgeTransports({ old, new: next, sendOn });
    const before = nodes.get(number);
    if (before) await fleet.settle(before.close({ timeoutMs: 5000 }));
    const placement = { id: `n${number}`, members, peers: undefined, voters: undefined };
    const node = await fleet.start(number, {
      ...placement,
      transport,
      ...(before && { disk: before.disk }),
    });
    nodes.set(number, node);
    return node;
  };
  const ready = (node: Instance) => fleet.settle(node.ready({ timeoutMs: 10_000 }));
  await fleet.ready([await start(1, first), await start(2, first), await start(3, first)]);
  const lead = async (number: number) => {
    const leader = [...nodes.values()].find(({ raft }) => raft.currentStatus().role === "leader");
    if (leader === undefined || leader.number === number) return;
    await fleet.settle(leader.raft.transferLeadership(`n${number}`));
  };
  return { fleet, nodes, start, ready, lead };
}

test("every step can be taken and rolled back, one ready node at a time", async () => {
  const { fleet, nodes, start, ready } = await startCluster("old");
  const steps = [
    "listen on both",
    "send on new",
    "new",
    "send on new",
    "listen on both",
    "old",
  ] as const;
  for (const step of steps) {
    for (const number of [1, 2, 3]) {
      await ready(await start(number, step));
      expect(await fleet.writing([...nodes.values()])).toEqual([1, 2, 3]);
    }
  }
  expect(fleet.instances.flatMap(reported).join()).not.toContain("QUORATE_TRANSPORT_MISMATCH");
});

test.for<[Step, Step]>([
  ["old", "send on new"],
  ["listen on both", "new"],
])("a node that skips from %s to %s isn't ready, but the others are", async ([first, next]) => {
  const { fleet, nodes, start, ready } = await startCluster(first);
  const early = await start(1, next);
  await expect(ready(early)).rejects.toMatchObject(outOfStep);
  expect(reported(early).join()).toContain("QUORATE_TRANSPORT_MISMATCH");
  await fleet.ready([...nodes.values()].slice(1));
  await ready(await start(1, first));
});

test.for<[Step, Step, Step]>([
  ["old", "listen on both", "send on new"],
  ["listen on both", "send on new", "new"],
])(
  "a node that has a leader isn't ready if a follower is still at the step %s",
  async ([first, second, third]) => {
    const { fleet, nodes, start, ready, lead } = await startCluster(first);
    await ready(await start(1, second));
    await ready(await start(2, second));
    await lead(2);
    const early = await start(1, third);
    await expect(ready(early)).rejects.toMatchObject(outOfStep);
    expect(early.raft.currentStatus()).toMatchObject({
      leaderId: "n2",
      transportProblem: expect.stringContaining('"n3"'),
    });
    await fleet.ready([...nodes.values()].slice(1));
    await ready(await start(3, second));
    await ready(early);
  },
);

test("a node isn't ready until it has reached its broker, and then stays ready", async () => {
  const { start, ready } = await startCluster("old");
  let broker!: TransportReceiver;
  const down = { type: "brokerUnreachable", broker: "b", code: "X", detail: "refused" } as const;
  const node = await start(1, "listen on both", (inner) => ({
    ...inner,
    async start(receiver) {
      broker = receiver;
      await inner.start(receiver);
      receiver.onEvent(down);
    },
  }));
  await expect(ready(node)).rejects.toThrow(/isn't listening on both transports.*refused/);
  broker.onEvent({ type: "brokerConnected", broker: "b" });
  await ready(node);
  broker.onEvent(down);
  await ready(node);
});

test("a peer whose new transport is misconfigured stops the second step", async () => {
  const { start, ready } = await startCluster("listen on both");
  await ready(await start(3, "listen on both", () => memoryNetwork().listen(addressOf(3))));
  await expect(ready(await start(1, "send on new"))).rejects.toThrow(/"n3".*same secret, broker/);
});

test("a node becomes ready while another member is down", async () => {
  const { fleet, nodes, start, ready } = await startCluster("listen on both");
  await fleet.crash([...nodes.values()].slice(2));
  await expect(ready(await start(1, "send on new"))).resolves.toBeUndefined();
});

test("commands have to fit in the smaller transport, using the less compact codec", async () => {
  const { start } = await startCluster("old");
  const limitWith = async (codec: Transport["codec"]) => {
    const wrap = (inner: Transport) => ({ ...inner, codec, maxMessageBytes: 100_000 });
    return (await start(1, "listen on both", wrap)).raft.limits.maxCommandBytes;
  };
  expect(await limitWith(undefined)).toBeLessThan(100_000);
  expect(await limitWith(compact)).toBeGreaterThan(50_000);
  expect(await limitWith(hex)).toBeLessThan(50_000);
});

test("if one transport can't start, the other is closed", async () => {
  const network = memoryNetwork();
  const closed: string[] = [];
  const old = { ...network.transport("a"), close: async () => void closed.push("old") };
  const failing = { ...network.transport("a"), start: () => Promise.reject(new Error("in use")) };
  const identity = { clusterName: "c", nodeId: "a", incarnation: "i" };
  const bridge = bridgeTransports({ old, new: failing, sendOn: "old" });
  await expect(bridge.start({ identity, onMessage() {}, onEvent() {} })).rejects.toThrow("in use");
  expect(closed).toEqual(["old"]);
});

test.for<[object, string]>([
  [{ sendOn: "both" }, "sendOn"],
  [{ new: undefined }, "new"],
  [{ new: "tcp" }, "Only `start` and `openDatabase`"],
  [{}, "newPorts"],
])("the options %o are refused", ([options, text]) => {
  const listen = (address: string) => memoryNetwork().listen(address);
  const create = () =>
    bridgeTransports({ old: listen, new: listen, sendOn: "old", ...options })("10.0.0.1:7100");
  expect(create).toThrow(
    expect.toSatisfy(({ message, hint }) => `${message} ${hint}`.includes(text)),
  );
});
