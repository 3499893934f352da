// A sample of writes includes a snapshot of every node.
import { expect, test, vi } from "vitest";
import { acrossSnapshot } from "../src/across-snapshot.ts";
import { type Load, loadOf } from "../src/load.ts";

const SECONDS_PER_REQUEST = 3;

/** A cluster whose nodes take their next snapshot in these seconds of a load. */
function clusterWithSnapshotsIn(seconds: readonly number[]) {
  let second = 0;
  let requestedAt = Infinity;
  const stored = Promise.withResolvers<void>();
  const run = vi.fn<() => Promise<Load>>(async () => {
    second += 1;
    if (second === requestedAt + SECONDS_PER_REQUEST) stored.resolve();
    const latenciesMs = seconds.includes(second) ? [900] : [1, 1, 1, 1];
    return { ...loadOf(latenciesMs, 1000), failed: 1 };
  });
  const latestIndexes = () => seconds.map((each) => (second >= each ? 200 : 100));
  const request = vi.fn<() => Promise<void>>(() => {
    requestedAt = second;
    return stored.promise;
  });
  return { run, snapshots: { latestIndexes, request } };
}

test("a sample lasts until the last node has taken a snapshot, and shows its cost", async () => {
  const { run, snapshots } = clusterWithSnapshotsIn([2, 4, 2]);

  const load = await acrossSnapshot(run, snapshots, 10_000);

  const latenciesMs = { p50: 1, p99: 900 };
  expect(load).toMatchObject({ completed: 10, failed: 4, perSecond: 2.5, latenciesMs });
  expect(snapshots.request).not.toHaveBeenCalled();
});

test("a slow load gets a snapshot on request, and goes on until that is stored", async () => {
  const { run, snapshots } = clusterWithSnapshotsIn([600]);

  await acrossSnapshot(run, snapshots, 10_000);

  expect(run).toHaveBeenCalledTimes(10 + SECONDS_PER_REQUEST);
});

test("the load of another system runs once", async () => {
  const { run } = clusterWithSnapshotsIn([2]);

  await acrossSnapshot(run, undefined, 10_000);

  expect(run).toHaveBeenCalledOnce();
});
