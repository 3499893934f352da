// Tests point-in-time restores after a crash has lost the commit timestamps of some entries. The
// requested time is only ambiguous if those entries include a write, since idle entries don't
// change the state.
import type { Entry } from "@quorate/contracts";
import { expect, test } from "vitest";
import { ArchivedCluster } from "../support/archived-cluster.ts";
import { word } from "../support/cluster.ts";

const isIdleEntry = ({ data }: Entry): boolean => data[0] === word(".")[0];

async function crashAndRestart(cluster: ArchivedCluster): Promise<void> {
  const closing = cluster.ids.map((id) => cluster.node(id).close({ timeoutMs: 0 }));
  await cluster.clock.settle(Promise.all(closing));
  await cluster.startAll();
}

test.each([1, 3])("restores an idle period after %i node(s) crash twice", async (size) => {
  const cluster = await new ArchivedCluster(size, { isIdleEntry }).startAll();
  await cluster.write("a..", 3000);
  const at = cluster.now;
  cluster.isAway = true;
  await crashAndRestart(cluster);
  await cluster.write(".", 3000);
  await crashAndRestart(cluster);
  cluster.isAway = false;

  await cluster.write("X", 5000);

  expect(await cluster.restore({ at })).toBe("a");
});

/**
 * Commits more than a segment of idle entries followed by `letters`, crashes so that their
 * timestamps are lost, and then restores to just before the crash.
 */
async function restoreAfterLongQuiet(letters: string): Promise<string> {
  const cluster = await new ArchivedCluster(1, { isIdleEntry }).startAll();
  await cluster.write("a");
  cluster.isAway = true;
  for (let count = 0; count < 10; count += 1) {
    await cluster.clock.settle(cluster.node("n1").propose(word(".".repeat(500_000))));
  }
  await cluster.write(letters, 3000);
  const at = new Date(cluster.now.getTime() - 1);
  await crashAndRestart(cluster);
  cluster.isAway = false;
  await cluster.write("X", 5000);
  return cluster.restore({ at });
}

test("restores to a time in an idle period that spans several segments", async () => {
  expect(await restoreAfterLongQuiet(".")).toBe("a");
});

test("a write with no timestamp isn't skipped after a full segment of idle entries", async () => {
  const restoring = restoreAfterLongQuiet("b");

  await expect(restoring).rejects.toHaveProperty("details.reason", "ambiguousTime");
});
