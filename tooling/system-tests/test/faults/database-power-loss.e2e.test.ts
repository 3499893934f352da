// Members with a SQLite database lose power at each step of a checkpoint, on real file systems.

import { describe, expect, test } from "vitest";
import { growArchive } from "../../src/faults/database/bank.ts";
import { DatabaseCluster, ids, rounds } from "../../src/faults/database/database-cluster.ts";
import type { DatabaseProcess } from "../../src/faults/database/member.ts";
import { checkpointSteps, type Step } from "../../src/faults/database/stops.ts";
import { whyNoLoopDisks } from "../../src/faults/loop-disk.ts";
import { skipped } from "../../src/faults/obstacle.ts";

const obstacle = await whyNoLoopDisks();
/** Each loss of all members starts three processes, so only the long run takes every step. */
const stepsOfAll = checkpointSteps.filter((step) => rounds > 1 || step.startsWith("4"));
const ARCHIVE_PAGES = 220;
const REWRITE_ARCHIVE = `update archive set version = version + 1 where rowid <= ${ARCHIVE_PAGES}`;

describe("Power loss", () => {
  test.skipIf(obstacle)(
    `of one member at any step of a checkpoint loses no transfer${skipped(obstacle)}`,
    async () => {
      await using cluster = await DatabaseCluster.start({ diskMebibytes: 96 });
      await cluster.execute("n1", growArchive(ARCHIVE_PAGES));

      for (let round = 0; round < rounds; round += 1) {
        for (const [position, step] of checkpointSteps.entries()) {
          const hitsLeader = (round + position) % 2 === 0;
          const victim = await (hitsLeader ? cluster.leader() : cluster.follower());
          await cutPowerAt(cluster, step, [victim]);
        }
      }

      expect(await cluster.problems()).toEqual([]);
    },
  );

  test.skipIf(obstacle)(
    `of all members during a checkpoint loses no transfer${skipped(obstacle)}`,
    async () => {
      await using cluster = await DatabaseCluster.start({ diskMebibytes: 96 });
      await cluster.execute("n1", growArchive(ARCHIVE_PAGES));

      for (let round = 0; round < rounds; round += 1) {
        for (const step of stepsOfAll) await cutPowerAt(cluster, step, ids);
      }

      expect(await cluster.problems()).toEqual([]);
    },
  );
});

/** Cuts the power when all victims have stopped at this step, and starts them again. */
async function cutPowerAt(cluster: DatabaseCluster, step: Step, victims: readonly string[]) {
  const members = victims.map((id) => cluster.member(id));
  const mustShrink = step === "5: the file is cut";
  if (mustShrink) await cluster.execute("n1", growArchive(ARCHIVE_PAGES));
  // Afterwards the file has pages that the next checkpoint must overwrite or cut.
  await Promise.all(victims.map((id) => cluster.checkpoint(id)));
  if (mustShrink) await cluster.execute("n1", `delete from archive where rowid > ${ARCHIVE_PAGES}`);
  await Promise.all(members.map((member) => member.call("order", { type: "stop", step })));
  // Either statement is enough for a checkpoint, so the test need not wait for many transfers.
  void insist(cluster.member("n1"), mustShrink ? "vacuum" : REWRITE_ARCHIVE);
  await Promise.all(members.map((member) => member.reported(/^stopped/)));
  await cluster.cutPower(victims);
  for (const id of victims) cluster.start(id);
  await cluster.writesOn(ids, 2);
}

/** Tries again after an election. A member that has stopped may not respond until it is killed. */
async function insist(member: DatabaseProcess, sql: string): Promise<void> {
  while (member.isRunning && "failure" in (await member.ask("execute", sql)));
}
