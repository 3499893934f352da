// The archive of a node with a state: its idle entries, and the events of an outage.
import { memoryArchive } from "@quorate/memory";
import { type NodeEvent, readArchive } from "@quorate/raft";
import { expect, test, vi } from "vitest";
import { Cluster, counters, hit } from "./support/state-cluster.ts";
import { ThreadedCluster } from "./support/threads.ts";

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

test("the quiet time before a crash can be restored", async () => {
  const archive = memoryArchive();
  const cluster = new Cluster();
  const { clock } = cluster;
  const options = { archive, members: { a: "a" }, wallClock: () => clock.now() };
  const crashing = await cluster.start("a", counters, options);
  await clock.settle(crashing.call.counters.add(hit));
  const { commitIndex } = crashing.raft.currentStatus();
  await clock.run(70_000);
  const at = new Date(clock.now() - 1);
  await crashing.close({ timeoutMs: 0 });

  await using node = await cluster.start("a", counters, options);
  await clock.settle(node.call.counters.add(hit));
  await clock.run(2000);

  expect((await readArchive(archive, { at })).last.index).toBe(commitIndex);
});

test("a node reports once that its archive works again", async () => {
  const archive = memoryArchive();
  const list = vi.spyOn(archive, "list").mockImplementation(() => {
    throw new Error("refused");
  });
  const events: NodeEvent[] = [];
  const onEvent = (event: NodeEvent) => event.type.startsWith("condition") && events.push(event);
  const cluster = new Cluster();
  await using node = await cluster.start("a", counters, { archive, onEvent, members: { a: "a" } });
  await cluster.clock.run(10_000);
  const detail = expect.stringMatching(`list .*"${archive.name}": refused$`);
  expect(events.splice(0)).toMatchObject([
    { type: "condition", detail },
    { code: "QUORATE_NOT_BOOTSTRAPPED" },
  ]);

  list.mockRestore();
  await cluster.clock.run(10_000);

  expect(events).toEqual([
    { type: "conditionEnded", code: "QUORATE_ARCHIVE_FAILED" },
    { type: "conditionEnded", code: "QUORATE_NOT_BOOTSTRAPPED" },
  ]);
  const texts = node.monitor.history.after().map(({ text }) => text);
  expect(texts.join()).toContain("QUORATE_ARCHIVE_FAILED resolved");
});

test.each([
  { name: "without a worker", Kind: Cluster },
  { name: "with a worker", Kind: ThreadedCluster },
])("a closing node reports the writes that its archive lacks, $name", async ({ Kind }) => {
  const archive = memoryArchive();
  const cluster = new Kind();
  const node = await cluster.start("a", counters, { archive, members: { a: "a" } });
  vi.spyOn(archive, "put").mockRejectedValue(new Error("refused"));
  await cluster.settle(node.call.counters.add(hit));

  await cluster.settle(node.close());

  const events = cluster.problems.map(({ event }) => `${event.type} ${event.code}`);
  expect(events).toContain("incident QUORATE_ARCHIVE_BEHIND");
});

test.each([
  { name: "without a worker", Kind: Cluster },
  { name: "with a worker", Kind: ThreadedCluster },
])("after the loss of its disk, a node's errors advise a restore, $name", async ({ Kind }) => {
  const options = { archive: memoryArchive(), members: { a: "a" } };
  const lost = new Cluster();
  const first = await lost.start("a", counters, options);
  await lost.settle(first.call.counters.add(hit));
  await lost.settle(first.close());

  const cluster = new Kind();
  const node = await cluster.start("a", counters, options);

  const error = { hint: expect.stringContaining("quorate restore"), outcome: "none" };
  await expect(cluster.settle(node.ready({ timeoutMs: 1000 }))).rejects.toMatchObject(error);
  await expect(cluster.settle(node.call.counters.add(hit))).rejects.toMatchObject(error);
  await cluster.settle(node.close());
});
