// A burst of reads lets the event loop run, so that the node keeps its leadership.

import { busy } from "@quorate/raft/internal";
import { expect, test, vi } from "vitest";
import { SlowWork } from "./support/slow-work.ts";
import { ThreadedCluster } from "./support/threads.ts";

async function setUp() {
  const cluster = await ThreadedCluster.start();
  const node = cluster.node(cluster.roles[0]);
  const work = new SlowWork(cluster.thread(node.id).application);
  const readAll = () =>
    Promise.all(Array.from({ length: 40 }, () => node.read.counters.get("hits")));
  return { cluster, node, work, readAll };
}

test("the reads that a worker confirms together run in several turns", async () => {
  const { cluster, node, work, readAll } = await setUp();
  vi.spyOn(node.machine, "noteRead").mockImplementation(work.step);

  await cluster.settle(readAll());

  expect(work.mostStepsInTurn).toBe(10);
});

test("the reads that fail together are retried in several turns", async () => {
  const { cluster, node, work, readAll } = await setUp();
  const query = vi.spyOn(node.raft, "query").mockRejectedValue(busy("reads"));
  const reading = readAll();
  query.mockImplementation(async () => {
    work.step();
    return { result: 0, index: 1, term: 1, consistency: "linearizable" };
  });

  await cluster.settle(reading);

  expect(work.mostStepsInTurn).toBe(10);
});
