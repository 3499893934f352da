// A client that is closed while it holds locks.

import { locks } from "@quorate/locks";
import { expect, onTestFinished, test } from "vitest";
import { Cluster } from "./support/cluster.ts";

test.each(["tcp", "http"] as const)("over %s, close waits for a job and releases", async (wire) => {
  const cluster = await Cluster.start();
  onTestFinished(() => cluster.close());
  const { clock } = cluster;
  const client = cluster.connect(wire);
  const api = locks(client, { clock });
  const lock = await cluster.settle(api.acquire("x", { ttlMs: 3_600_000 }));
  const work = () => new Promise<void>((resolve) => clock.schedule(clock.now() + 2000, resolve));
  void api.runOnce("job", { dueAt: 1 }, work);
  await cluster.settle(client.close());
  const other = locks(cluster.connect(wire), { clock });
  expect(lock.signal.reason).toMatchObject({ code: "QUORATE_CLOSED" });
  expect(await cluster.settle(other.list())).toEqual({ locks: [] });
  expect((await cluster.settle(other.listJobs())).jobs).toMatchObject([{ state: "idle" }]);
});
