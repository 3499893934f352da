// The tests of power loss rely on this behaviour of their disks.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { cleanUpAll, temporaryFolder } from "@quorate/testkit/clean-up";
import { run } from "@quorate/testkit/processes";
import { LoopDisk, whyNoLoopDisks } from "../../src/faults/loop-disk.ts";
import { skipped } from "../../src/faults/obstacle.ts";

const obstacle = await whyNoLoopDisks();

test.skipIf(obstacle)(
  `a disk powers up with its synced data, even if it has a second mount${skipped(obstacle)}`,
  async () => {
    await using stack = new AsyncDisposableStack();
    const point = stack.use(temporaryFolder("first")).path;
    const secondPoint = stack.use(temporaryFolder("second")).path;
    const disk = await LoopDisk.mount({ point, mebibytes: 16 });
    stack.defer(() => disk.close());
    // A new mount namespace has the same effect, but would also hold the disks of other tests.
    await run(["mount", "--bind", point, secondPoint]);
    stack.defer(async () => {
      await run(["umount", secondPoint]);
    });
    writeFileSync(join(point, "synced"), "kept", { flush: true });

    await disk.cutPower();
    await disk.powerUp();

    expect(readFileSync(join(point, "synced"), "utf8")).toBe("kept");
  },
);

test.skipIf(obstacle)(`the clean-up unmounts a forgotten disk${skipped(obstacle)}`, async () => {
  const point = temporaryFolder("forgotten").path;
  await LoopDisk.mount({ point, mebibytes: 16 });

  cleanUpAll();

  expect(readFileSync("/proc/self/mounts", "utf8")).not.toContain(point);
});
