// One disk or all disks fill up while a cluster runs. No node stops, writes are rejected with a
// clear message, and a restart needs no space. The cluster resumes by itself when there is space.

import { connect, type StateClient } from "@quorate/client";
import { isQuorateError } from "@quorate/contracts";
import type { ServiceState } from "@quorate/counter";
import { until } from "@quorate/demo/wait";
import { describe, expect, test } from "vitest";
import { ClusterUnderLoad } from "../../src/faults/cluster-under-load.ts";
import { fill, free } from "../../src/faults/filler.ts";
import { LoopDisk, whyNoLoopDisks } from "../../src/faults/loop-disk.ts";
import { skipped } from "../../src/faults/obstacle.ts";

const obstacle = await whyNoLoopDisks();

describe("when a disk is full", () => {
  test.skipIf(obstacle)(
    `its node hands over to the others, and resumes without a restart${skipped(obstacle)}`,
    async () => {
      const { cluster, observer, ...load } = await prepare();
      const client = connect<ServiceState>({ endpoints: cluster.urls, timeoutMs: 20_000 });
      try {
        await cluster.startAll();
        const full = await observer.leader();
        const { data } = cluster.member(full.id);
        fill(data);
        // Write more than a segment holds, so that the node needs a new file on the full disk.
        for (let number = 1; number <= 30; number += 1) {
          await client.call.registers.set({ key: `big-${number}`, value: big });
        }
        // The other nodes can commit these writes before this node has tried to store them.
        await expect.poll(() => cluster.process(full.id)?.output).toContain("nextSegmentFailed");
        expect(cluster.isRunning(full.id)).toBe(true);
        expect((await observer.leader()).id).not.toBe(full.id);

        free(data);
        const what = "the node with the full disk to have space again";
        await until(
          { what, withinMs: 20_000 },
          () => cluster.process(full.id)?.output.includes("spaceReturned") || undefined,
        );
        await observer.applied((await observer.leader()).commitIndex, [full.id]);
      } finally {
        await client.close();
        await load.close();
      }
    },
  );

  test.skipIf(obstacle)(
    `on all nodes, reads and restarts work, and writes resume with space${skipped(obstacle)}`,
    async () => {
      const { cluster, observer, ...load } = await prepare();
      const client = connect<ServiceState>({ endpoints: cluster.urls, timeoutMs: 5000 });
      try {
        await cluster.startAll();
        await observer.leader();
        await client.call.counters.add({ name: "hits", by: 7 });
        for (const { data } of cluster.members) fill(data);
        const acknowledged = await writeUntilRejected(client);
        expect(acknowledged).toBeGreaterThan(0);
        await until({ what: "a rejection that names the full disks", withinMs: 60_000 }, () =>
          isRejectedAsFull(client),
        );
        await expect(client.read.counters.get("hits")).resolves.toBe(7);
        expect(cluster.members.filter(({ id }) => !cluster.isRunning(id))).toEqual([]);

        for (const { id } of cluster.members) await cluster.kill(id);
        await cluster.startAll();
        await observer.leader();
        await expect(client.read.counters.get("hits")).resolves.toBe(7);
        await expect(client.read.registers.get(`big-${acknowledged}`)).resolves.toMatchObject({
          value: big,
        });

        for (const { data } of cluster.members) free(data);
        await expect(
          client.call.registers.set({ key: "after", value: big }),
        ).resolves.toMatchObject({ created: true });
        await expect(client.call.counters.add({ name: "hits", by: 1 })).resolves.toBe(8);
        expect(cluster.members.filter(({ id }) => !cluster.isRunning(id))).toEqual([]);
      } finally {
        await client.close();
        await load.close();
      }
    },
  );
});

const big = "x".repeat(500_000);

async function prepare(): Promise<
  Pick<ClusterUnderLoad, "cluster" | "observer"> & { close(): Promise<void> }
> {
  const load = await ClusterUnderLoad.create();
  const { cluster, observer } = load;
  const disks: LoopDisk[] = [];
  const close = async (): Promise<void> => {
    await Promise.all(cluster.members.map(({ id }) => cluster.kill(id)));
    for (const disk of disks) await disk.close();
    await load.close();
  };
  try {
    for (const { data } of cluster.members) {
      disks.push(await LoopDisk.mount({ point: data, mebibytes: 48 }));
    }
  } catch (error) {
    await close();
    throw error;
  }
  return { cluster, observer, close };
}

/**
 * Returns true if a write was rejected without effect because the disk is full. At first, a node
 * whose segment still has room may accept the write.
 */
async function isRejectedAsFull(client: StateClient<ServiceState>): Promise<true | undefined> {
  try {
    await client.call.registers.set({ key: "rejected", value: big });
    return undefined;
  } catch (error) {
    const isFull =
      isQuorateError(error) && error.code === "QUORATE_STORAGE_FULL" && error.outcome === "none";
    return isFull || undefined;
  }
}

/**
 * Writes large values to `big-1`, `big-2` and so on, until a write is not acknowledged. Returns the
 * number of acknowledged writes.
 */
async function writeUntilRejected(client: StateClient<ServiceState>): Promise<number> {
  for (let number = 1; ; number += 1) {
    try {
      await client.call.registers.set({ key: `big-${number}`, value: big });
    } catch {
      return number - 1;
    }
  }
}
