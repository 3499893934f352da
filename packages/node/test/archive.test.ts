// An idle leader logs its time while sessions exist. Those entries cause no upload.
import { memoryArchive } from "@quorate/memory";
import { readArchive } from "@quorate/raft";
import { expect, test } from "vitest";
import { Cluster, counters, hit } from "./support/state-cluster.ts";

test("an idle cluster uploads nothing, and its next write takes the idle entries along", async () => {
  const objects = new Map<string, Uint8Array>();
  const archive = memoryArchive(objects);
  const cluster = new Cluster();
  await using node = await cluster.start("a", counters, { archive, members: { a: "a" } });
  await cluster.clock.settle(node.call.counters.add(hit));
  await cluster.clock.run(2000);
  const before = { keys: [...objects.keys()], ...node.raft.currentStatus() };

  await cluster.clock.run(12 * 60_000);

  const { commitIndex, archive: status } = node.raft.currentStatus();
  expect(commitIndex).toBeGreaterThan(before.commitIndex);
  expect([...objects.keys()]).toEqual(before.keys);
  expect(status).toMatchObject({ archivedIndex: before.commitIndex, lagMs: 0, conditions: [] });

  await cluster.clock.settle(node.call.counters.add(hit));
  await cluster.clock.run(1000);

  expect((await readArchive(archive)).last.index).toBe(node.raft.currentStatus().commitIndex);
});
