// With the default limits, members with little memory reject calls. They never crash, and never
// need more memory than their container would allow.

import { seedOfRun } from "@quorate/repo/seeds";
import { expect, test } from "vitest";
import { Cluster, type Id } from "../../src/deploys/cluster.ts";
import type { Flood } from "../../src/deploys/floods.ts";

const MiB = 1024 * 1024;
const processBytes = 512 * MiB;
const seed = seedOfRun();

test(`random shapes fill members with little memory (QUORATE_SEED=${seed})`, async () => {
  const flags = ["--max-old-space-size=64"];
  const cluster = await Cluster.start("store", { flags, processBytes });
  const flood = (id: Id, kind: Flood["kind"], inFlight: number, maxCalls = Infinity) =>
    cluster.member(id).call("flood", { kind, seed, inFlight, maxCalls });
  const expectWithinLimit = async (...members: Id[]) => {
    for (const id of members) {
      const { peakBytes } = await cluster.member(id).call("status");
      expect(peakBytes / MiB, `resident MiB of ${id}`).toBeLessThan(processBytes / MiB);
    }
  };
  await cluster.stop("c");
  await flood("a", "overwrites", 4, 100);

  expect(await flood("a", "shapes", 16)).toHaveProperty("QUORATE_STATE_FULL");
  const snapshots = (["a", "b"] as const).map((id) => cluster.member(id).call("takeSnapshot"));
  await flood("b", "overwrites", 16, 200);
  await Promise.all(snapshots);
  for (const id of ["a", "b"] as const) {
    expect(await flood(id, "largeCalls", 2000, 2000)).toHaveProperty("QUORATE_BUSY");
    expect(await flood(id, "largeResults", 100, 100)).toEqual({ ok: 100 });
  }

  // The log that c lacks is compacted, so c installs a snapshot.
  await cluster.launch("c", "store");
  await cluster.converge();
  await cluster.elect("a");
  expect(await flood("a", "keys", 2000)).toHaveProperty("QUORATE_BUSY");
  await expectWithinLimit("b");

  await cluster.member("b").call("takeSnapshot");
  await cluster.member("b").kill();
  await cluster.launch("b", "store");
  await cluster.converge();
  expect(await flood("a", "sessions", 500, 20_000)).toHaveProperty("QUORATE_BUSY");
  await expectWithinLimit("a", "b", "c");
  expect(cluster.deaths).toEqual([]);
});
