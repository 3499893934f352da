// Follows "Upgrade and roll back" in the state machine guide, with several releases of
// safe-retries.ts. The nodes run in virtual time.

import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { json } from "node:stream/consumers";
import {
  memoryDisk,
  memoryLogStorage,
  memoryNetwork,
  memorySnapshotStore,
  VirtualClock,
} from "@quorate/memory";
import { healthOf, RaftNode } from "@quorate/raft";
import { seededRandom } from "@quorate/testkit/random";
import { expect, onTestFinished, test } from "vitest";
import { type Command, Total } from "../safe-retries.ts";

/** Adds a command. */
class Release2 extends Total {
  override run(command: Command, total: number) {
    return command.type === "addTwice" ? total + 2 * command.amount : super.run(command, total);
  }
}

/** Reads snapshot format 2, but still writes format 1. */
class Release3 extends Release2 {
  override async restore(chunks: AsyncIterable<Uint8Array>) {
    const snapshot = Object(await json(chunks));
    const state = snapshot.format === 2 ? snapshot.state : snapshot;
    await super.restore(Readable.from([Buffer.from(JSON.stringify(state))]));
  }
}

/** Writes snapshot format 2. */
class Release4 extends Release3 {
  override snapshot() {
    return Buffer.from(`{"format":2,"state":${String(super.snapshot())}}`);
  }
}

const releases = { 1: Total, 2: Release2, 3: Release3, 4: Release4 };
type Version = keyof typeof releases;
const ids = ["a", "b", "c"] as const;
type Id = (typeof ids)[number];

class Cluster {
  readonly clock = new VirtualClock();
  /** The feature flag for the new command. */
  proposesNewCommand = false;
  /** The total of every acknowledged write. */
  acknowledged = 0;
  readonly #network = memoryNetwork();
  readonly #random = seededRandom(1);
  readonly #disks = { a: memoryDisk(), b: memoryDisk(), c: memoryDisk() };
  readonly #nodes = new Map<Id, RaftNode<"total", number, number | "expired">>();
  #sequence = 0;

  static async start(version: Version): Promise<Cluster> {
    const cluster = new Cluster();
    onTestFinished(async () => {
      for (const id of ids) await cluster.node(id).close({ timeoutMs: 0 });
    });
    for (const id of ids) await cluster.#start(id, version);
    for (const id of ids) await cluster.clock.settle(cluster.node(id).ready());
    return cluster;
  }

  node(id: Id) {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`node "${id}" hasn't started`);
    return node;
  }

  /** Crashes a node and starts it on the given release. */
  async restart(id: Id, version: Version): Promise<void> {
    await this.clock.settle(this.node(id).close({ timeoutMs: 0 }));
    await this.#start(id, version);
    await this.clock.settle(this.node(id).ready());
  }

  /** Restarts the nodes one at a time, each with a write in flight. */
  async deploy(version: Version): Promise<void> {
    for (const id of ids) {
      const writing = this.write(id);
      await this.restart(id, version);
      await this.clock.settle(writing);
    }
  }

  /** Sends one request through every node, as if the client had missed the first responses. */
  async write(first: Id = "a"): Promise<void> {
    this.#sequence += 1;
    const since = this.node(first).currentStatus().commitIndex;
    const command = { type: this.proposesNewCommand ? "addTwice" : "add", amount: 1 };
    const request = { client: "client", sequence: this.#sequence, since, command };
    const data = Buffer.from(JSON.stringify(request));
    const results = new Set<unknown>();
    for (const id of [first, ...ids, ...ids]) {
      const attempt = this.node(id).propose(data, { forward: true });
      await attempt.then(({ result }) => results.add(result)).catch(() => {});
    }
    this.acknowledged += command.type === "add" ? 1 : 2;
    assert.deepEqual([...results], [this.acknowledged]);
  }

  async takeSnapshots(): Promise<void> {
    for (const id of ids) {
      await this.clock.settle(this.node(id).ready());
      await this.clock.settle(this.node(id).takeSnapshot());
    }
  }

  isUpgraded(): boolean {
    const { members } = healthOf(this.node("a"));
    return members.every(({ version, state }) => version === "2" && state !== "silent");
  }

  async expectEveryWriteOnce(): Promise<void> {
    for (const id of ids) {
      const { result } = await this.clock.settle(this.node(id).query("total", { forward: true }));
      assert.equal(result, this.acknowledged);
    }
  }

  async #start(id: Id, version: Version): Promise<void> {
    const starting = RaftNode.start<"total", number, number | "expired">({
      id,
      members: { a: {}, b: {}, c: {} },
      advertise: { version: String(version) },
      stateMachine: new releases[version](),
      storage: memoryLogStorage(this.#disks[id]),
      snapshots: { store: memorySnapshotStore(this.#disks[id]) },
      transport: this.#network.transport(id),
      clock: this.clock,
      random: this.#random,
      onEvent() {},
    });
    this.#nodes.set(id, await this.clock.settle(starting));
  }
}

async function useNewCommand(cluster: Cluster): Promise<void> {
  cluster.proposesNewCommand = true;
  await cluster.clock.settle(cluster.write());
  cluster.proposesNewCommand = false;
}

const upgradeHint = {
  code: "QUORATE_APPLY_FAILED",
  hint: expect.stringMatching(/run that release on this node.*`takeSnapshot\(\)`/),
};

test("a new command can be rolled out, rolled back and rolled out again", async () => {
  const cluster = await Cluster.start(1);
  await cluster.deploy(2);
  expect(cluster.isUpgraded()).toBe(true);
  await useNewCommand(cluster);

  await cluster.takeSnapshots();
  await cluster.deploy(1);
  expect(cluster.isUpgraded()).toBe(false);
  await cluster.expectEveryWriteOnce();

  await cluster.deploy(2);
  await useNewCommand(cluster);
  await cluster.expectEveryWriteOnce();
});

test("a command that's proposed too early stops the old node until it's upgraded", async () => {
  const cluster = await Cluster.start(1);
  await cluster.restart("a", 2);
  await cluster.restart("b", 2);
  expect(cluster.isUpgraded()).toBe(false);

  await useNewCommand(cluster);
  await expect(cluster.node("c").ready()).rejects.toMatchObject(upgradeHint);

  await cluster.restart("c", 2);
  await cluster.expectEveryWriteOnce();
});

test("a rollback without snapshots stops the node, and following the hint fixes it", async () => {
  const cluster = await Cluster.start(2);
  await useNewCommand(cluster);

  await expect(cluster.restart("a", 1)).rejects.toMatchObject(upgradeHint);

  await cluster.restart("a", 2);
  await cluster.takeSnapshots();
  await cluster.deploy(1);
  await cluster.expectEveryWriteOnce();
});

test("a new snapshot format can only be rolled back to a release that reads it", async () => {
  const cluster = await Cluster.start(2);
  await cluster.deploy(3);
  await cluster.deploy(4);
  await cluster.takeSnapshots();

  await expect(cluster.restart("a", 2)).rejects.toMatchObject({
    code: "QUORATE_SNAPSHOT_FAILED",
    hint: expect.stringContaining("run that release on this node"),
  });

  await cluster.restart("a", 4);
  await cluster.deploy(3);
  await cluster.expectEveryWriteOnce();
});
