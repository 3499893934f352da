// Nodes without disks drop their data after 20 s without a leader, and continue as new members.

import { memoryLogStorage, memoryNetwork, memorySnapshotStore } from "@quorate/memory";
import { metricsOf, type NodeEvent } from "@quorate/raft";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { startNode } from "../../src/index.ts";
import { seededRandom } from "../support/seeded-random.ts";
import { Cluster, counters, hit, members, type Node } from "../support/state-cluster.ts";

const changed = { code: "QUORATE_CLUSTER_CHANGED" };
const patient = { timeoutMs: 120_000 };

class EphemeralCluster extends Cluster {
  readonly events: NodeEvent[] = [];
  /** While true, no new transport starts. */
  isPortTaken = false;
  readonly #random = seededRandom(1);

  async startEphemeral(id: string): Promise<Node> {
    const node = await startNode({
      cluster: "counting",
      id,
      members: Object.fromEntries(members.map((member) => [member, member])),
      state: { counters },
      ephemeral: true,
      transport: () => this.network.transport(this.isPortTaken ? "another" : id),
      onEvent: (event) => {
        if (id === "a") this.events.push(event);
      },
      clock: this.clock,
      random: this.#random,
    });
    this.nodes.set(id, node);
    onTestFinished(() => node.raft.close());
    return node;
  }

  /** Leaves `a` alone with its data, and with two empty nodes that cannot vote for it. */
  async loseMajority(): Promise<void> {
    await this.node("b").raft.close();
    await this.node("c").raft.close();
    await this.clock.run(3000);
    await this.startEphemeral("b");
    await this.startEphemeral("c");
  }
}

async function start() {
  const cluster = new EphemeralCluster();
  for (const id of members) await cluster.startEphemeral(id);
  const node = cluster.node("a");
  await cluster.settle(node.call.counters.add(hit));
  return { cluster, node };
}

function outcomeOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.catch((error: unknown) => error);
}

async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const collected: T[] = [];
  for await (const item of items) collected.push(item);
  return collected;
}

describe("after 20 s without a leader", () => {
  test("the same node works in a new, empty cluster, and reports the loss", async () => {
    const { cluster, node } = await start();
    const { raft, machine } = node;
    const { add } = node.call.counters;
    const before = raft.currentStatus();
    await cluster.loseMajority();
    const ready = node.ready();
    await cluster.clock.run(15_000);
    expect(raft.clusterId).toBe(before.clusterId);

    await cluster.settle(ready);

    expect(machine.size().keys).toBe(0);
    expect(await cluster.settle(add({ name: "hits", by: 5 }))).toBe(5);
    expect(raft.clusterId).not.toBe(before.clusterId);
    expect(raft.currentStatus().incarnation).not.toBe(before.incarnation);
    expect(node.signal.aborted).toBe(false);
    expect(cluster.events).toContainEqual(expect.objectContaining(changed));
    expect(node.monitor.history.after()).toContainEqual(expect.objectContaining(changed));
    expect(metricsOf(node)).not.toEqual([]);
  });

  test("calls, reads, watches and change feeds of the lost cluster end", async () => {
    const { cluster, node } = await start();
    const watch = node.watch.counters.get("hits", patient);
    const feed = node.changes.counters.counters(patient);
    await cluster.settle(Promise.all([watch.next(), feed.next()]));
    await cluster.loseMajority();
    const held = [
      node.call.counters.add(hit, patient),
      node.batch((call) => [call.counters.add(hit)], patient),
      node.read.counters.get("hits", patient),
      watch.next(),
      feed.next(),
    ].map(outcomeOf);

    await cluster.clock.run(20_000);

    expect(await Promise.all(held)).toMatchObject(held.map(() => changed));
    expect(await cluster.settle(node.read.counters.get("hits"))).toBeUndefined();
  });

  test("the watches of clients end with an error that sends them to another member", async () => {
    const { cluster, node } = await start();
    const ended = Promise.withResolvers<unknown>();
    const watcher = { onAnswer: () => {}, onError: ended.resolve };
    node.machine.watch({ path: "counters.get", input: "hits" }, watcher);
    await cluster.loseMajority();
    expect(await cluster.settle(ended.promise)).toMatchObject({ code: "QUORATE_STALE_TOO_OLD" });
  });

  test("events and statuses continue until the node is closed", async () => {
    const { cluster, node } = await start();
    const events = collect(node.raft.events());
    const statuses = collect(node.raft.status());
    await cluster.loseMajority();
    await cluster.settle(node.ready());
    const { clusterId } = node.raft;

    await cluster.settle(node.close());

    expect(await events).toContainEqual(expect.objectContaining({ type: "started" }));
    const closed = (await statuses).filter(({ state }) => state !== "running");
    expect(closed).toMatchObject([{ clusterId }]);
    expect(node.signal.aborted).toBe(true);
  });

  test("the hooks of beforeClose run once, when the user closes the node", async () => {
    const { cluster, node } = await start();
    const hook = vi.fn<() => Promise<void>>();
    node.beforeClose(hook);
    const remove = node.beforeClose(hook);
    await cluster.loseMajority();
    await cluster.settle(node.ready());
    remove();
    expect(hook).not.toHaveBeenCalled();
    await cluster.settle(node.close());
    expect(hook).toHaveBeenCalledOnce();
  });

  test("a member that was only cut off joins its cluster again", async () => {
    const { cluster, node } = await start();
    for (const other of ["b", "c"]) {
      cluster.network.cut({ from: "a", to: other });
      cluster.network.cut({ from: other, to: "a" });
    }
    await cluster.clock.run(24_000);
    expect(node.raft.clusterId).toBeUndefined();
    cluster.network.heal();
    expect(await cluster.settle(node.call.counters.add(hit))).toBe(2);
  });

  test("the node fails if its new transport cannot start", async () => {
    const { cluster, node } = await start();
    await cluster.loseMajority();
    cluster.isPortTaken = true;
    await cluster.clock.run(20_000);
    expect(node.signal.reason).toMatchObject({ code: "QUORATE_NODE_MISMATCH" });
  });
});

test("a pause of the process does not count as time without a leader", async () => {
  const { cluster, node } = await start();
  await cluster.loseMajority();
  await cluster.clock.jump(60_000);
  await cluster.clock.run(100);
  expect(node.raft.clusterId).toBeDefined();
});

test.each([
  ["storage", { storage: memoryLogStorage() }],
  ["snapshots.store", { snapshots: { store: memorySnapshotStore() } }],
  ["bootstrapUntil", { bootstrapUntil: "2030-01-01T00:00Z" }],
  ["worker", { worker: true }],
  ["transport", { transport: memoryNetwork().transport("a") }],
  ["raft.checkQuorum", { raft: { checkQuorum: false } }],
])("ephemeral rejects the option %s", async (name, option) => {
  const options = { cluster: "c", id: "a", members: { a: "a" }, state: {}, ephemeral: true };
  await expect(startNode({ ...options, ...option } as never)).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringMatching(new RegExp(`${name}.*ephemeral`)),
  });
});
