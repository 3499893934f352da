// All nodes of a cluster lose power at once. After the restart, every acknowledged write is there.

import { byDepth } from "@quorate/repo/depth";
import { describe, expect, test } from "vitest";
import { ClusterUnderLoad } from "../../src/faults/cluster-under-load.ts";
import { LoopDisk, whyNoLoopDisks } from "../../src/faults/loop-disk.ts";
import { skipped } from "../../src/faults/obstacle.ts";

const obstacle = await whyNoLoopDisks();
const cuts = byDepth({ normal: 3, deepest: 200 });

describe("after a loss of power on all nodes", () => {
  test.skipIf(obstacle)(
    `every acknowledged write is applied exactly once${skipped(obstacle)}`,
    async () => {
      const load = await ClusterUnderLoad.create();
      const disks: LoopDisk[] = [];
      try {
        for (const { data } of load.cluster.members) {
          disks.push(await LoopDisk.mount({ point: data, mebibytes: 64 }));
        }
        for (let cut = 1; cut <= cuts; cut += 1) {
          await load.start();
          await load.acknowledgeMore(20 + Math.floor(Math.random() * 200));
          await Promise.all(disks.map((disk) => disk.cutPower()));
          await Promise.all(load.cluster.members.map(({ id }) => load.cluster.kill(id)));
          await Promise.all(disks.map((disk) => disk.powerUp()));
        }
        await load.start();
        expect(await load.problems()).toEqual([]);
        expect(load.ledger.acknowledged).toBeGreaterThan(cuts * 20);
      } finally {
        await Promise.all(load.cluster.members.map(({ id }) => load.cluster.kill(id)));
        for (const disk of disks) await disk.close();
        await load.close();
      }
    },
  );
});
