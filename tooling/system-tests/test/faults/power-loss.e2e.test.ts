// A process loses power while it writes. Everything that it acknowledged must be on the disk.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { byDepth } from "@quorate/repo/depth";
import { inspectFileLog, inspectFileSnapshots } from "@quorate/storage-file";
import { start } from "@quorate/testkit/processes";
import { describe, expect, test } from "vitest";
import { LoopDisk, whyNoLoopDisks } from "../../src/faults/loop-disk.ts";
import { skipped } from "../../src/faults/obstacle.ts";
import { entryAt, snapshotAt, termAt } from "../../src/faults/writer-content.ts";

const obstacle = await whyNoLoopDisks();
const cuts = byDepth({ normal: 5, deepest: 200 });
const longestLifeMs = 600;
const program = join(import.meta.dirname, "../../src/faults/writer.ts");

/** The latest acknowledged index of each kind, over all processes that have used one directory. */
type Acknowledged = { entry: number; snapshot: number; base: number };

describe("after a loss of power", () => {
  test.skipIf(obstacle)(
    `all that a log had acknowledged is there${skipped(obstacle)}`,
    async () => {
      const point = mkdtempSync(join(tmpdir(), "quorate-power-"));
      const disk = await LoopDisk.mount({ point, mebibytes: 32 });
      const acknowledged: Acknowledged = { entry: 0, snapshot: 0, base: 0 };
      try {
        for (let cut = 1; cut <= cuts; cut += 1) {
          const writer = start([process.execPath, program, join(point, "data")]);
          // On a busy machine, a life that only the clock measures may end before the first write.
          await writer.printed("warm ");
          await new Promise((resolve) => setTimeout(resolve, 20 + Math.random() * longestLifeMs));
          await disk.cutPower();
          await writer[Symbol.asyncDispose]();
          noteAcknowledgements((await writer.ended).output, acknowledged);
          await disk.powerUp();
          await expectAllOf(acknowledged, join(point, "data"));
        }
      } finally {
        await disk.close();
        rmSync(point, { recursive: true });
      }
      expect(acknowledged.entry).toBeGreaterThan(cuts * 10);
    },
  );
});

function noteAcknowledgements(output: string, acknowledged: Acknowledged): void {
  for (const [what, index] of output.split("\n").map((line) => line.split(" "))) {
    if (what === "entry" || what === "snapshot" || what === "base") {
      acknowledged[what] = Math.max(acknowledged[what], Number(index));
    }
  }
}

async function expectAllOf(acknowledged: Acknowledged, directory: string): Promise<void> {
  const inspection = await inspectFileLog(directory);
  const { corruption, base, last, hardState } = inspection.report;
  expect(corruption).toBeUndefined();
  expect(last.index).toBeGreaterThanOrEqual(acknowledged.entry);
  expect(base.index).toBeGreaterThanOrEqual(acknowledged.base);
  expect(hardState).toEqual({ term: termAt(last.index), votedFor: "n1" });
  let index = base.index;
  for await (const entry of inspection.entries({
    firstIndex: base.index + 1,
    lastIndex: last.index,
  })) {
    index += 1;
    expect(entry).toMatchObject(entryAt(index));
  }
  expect(index).toBe(last.index);
  const { snapshots } = await inspectFileSnapshots(directory);
  const latest = snapshots.at(-1);
  expect(latest?.index ?? 0).toBeGreaterThanOrEqual(Math.max(acknowledged.snapshot, base.index));
  for (const { corruption: rot, stored } of snapshots) {
    expect(rot).toBeUndefined();
    expect(stored?.sizeBytes).toBe(snapshotAt(stored?.index ?? 0).length);
  }
}
