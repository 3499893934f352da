// Nodes without disks stop after 20 s without a leader.

import { memoryLogStorage, memorySnapshotStore } from "@quorate/memory";
import type { NodeEvent } from "@quorate/raft";
import { describe, expect, onTestFinished, test } from "vitest";
import { startNode } from "../../src/index.ts";
import { seededRandom } from "../support/seeded-random.ts";
import { Cluster, counters, hit, members, type Node } from "../support/state-cluster.ts";

const changed = { code: "QUORATE_CLUSTER_CHANGED" };
const patient = { timeoutMs: 120_000 };

class EphemeralCluster extends Cluster {
  readonly events: NodeEvent[] = [];
  readonly #random = seededRandom(1);

  async startEphemeral(id: string): Promise<Node> {
    const node = await startNode({
      cluster: "counting",
      id,
      members: Object.fromEntries(members.map((member) => [member, member])),
      state: { counters },
      ephemeral: true,
      transport: () => this.network.transport(id),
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

describe("after 20 s without a leader", () => {
  test("the node stops, and its restart lets an empty cluster bootstrap", async () => {
    const { cluster, node } = await start();
    await cluster.loseMajority();
    const ready = outcomeOf(node.ready());
    await cluster.clock.run(15_000);
    expect(node.signal.aborted).toBe(false);

    expect(await cluster.settle(ready)).toMatchObject(changed);
    expect(node.signal.reason).toMatchObject(changed);
    expect(cluster.events).toContainEqual(expect.objectContaining({ type: "failed", ...changed }));

    const restarted = await cluster.startEphemeral("a");
    expect(await cluster.settle(restarted.call.counters.add(hit, patient))).toBe(1);
    expect(restarted.raft.clusterId).not.toBe(node.raft.clusterId);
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
  });

  test("a member that was only cut off joins its cluster after its restart", async () => {
    const { cluster, node } = await start();
    for (const other of ["b", "c"]) {
      cluster.network.cut({ from: "a", to: other });
      cluster.network.cut({ from: other, to: "a" });
    }
    await cluster.clock.run(24_000);
    expect(node.signal.reason).toMatchObject(changed);
    cluster.network.heal();
    const restarted = await cluster.startEphemeral("a");
    expect(await cluster.settle(restarted.call.counters.add(hit))).toBe(2);
  });
});

test("a pause of the process does not count as time without a leader", async () => {
  const { cluster, node } = await start();
  await cluster.loseMajority();
  await cluster.clock.jump(60_000);
  await cluster.clock.run(100);
  expect(node.signal.aborted).toBe(false);
});

test.each([
  ["storage", { storage: memoryLogStorage() }],
  ["snapshots.store", { snapshots: { store: memorySnapshotStore() } }],
  ["bootstrapUntil", { bootstrapUntil: "2030-01-01T00:00Z" }],
  ["worker", { worker: true }],
  ["raft.checkQuorum", { raft: { checkQuorum: false } }],
])("ephemeral rejects the option %s", async (name, option) => {
  const options = { cluster: "c", id: "a", members: { a: "a" }, state: {}, ephemeral: true };
  await expect(startNode({ ...options, ...option } as never)).rejects.toMatchObject({
    code: "QUORATE_OPTIONS_INVALID",
    message: expect.stringMatching(new RegExp(`${name}.*ephemeral`)),
  });
});

test("an ephemeral node with a logger keeps its other options", async () => {
  const cluster = new Cluster();
  const ignore = (): void => {};
  const logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const { clock } = cluster;
  const node = await startNode({ state: { counters }, ephemeral: true, logger, clock });
  onTestFinished(() => node.raft.close());
  expect(await cluster.settle(node.call.counters.add(hit))).toBe(1);
});
