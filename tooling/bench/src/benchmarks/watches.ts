// Measures how much watches slow down writes to unwatched keys. Writes are cheapest on a single
// node with no disk or network, so the relative overhead here is an upper bound for a real cluster.
import { memoryDisk, memoryLogStorage, memoryNetwork, memorySnapshotStore } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { defineState, table } from "@quorate/state";
import { closedLoop } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";

const IN_FLIGHT = 256;
const value = "v".repeat(128);

const notes = defineState({
  tables: { notes: table<string>("notes") },
  commands: { set: (tables, key: string) => tables.notes.set(key, value) },
  queries: { list: (tables, prefix: string) => tables.notes.page({ prefix }) },
});

export const watchBenchmarks: readonly Benchmark[] = [0, 10_000].map((count) => ({
  name: `watches-${count}`,
  unit: "CPU µs/write",
  comparedTo: count === 0 ? undefined : "watches-0",
  open: (resources) => writesBesideWatches(count, resources),
}));

async function writesBesideWatches(
  count: number,
  resources: AsyncDisposableStack,
): Promise<Sampler> {
  const disk = memoryDisk();
  const node = await startNode({
    cluster: "bench",
    id: "a",
    members: { a: "a" },
    state: { notes },
    storage: memoryLogStorage(disk),
    snapshots: { store: memorySnapshotStore(disk) },
    transport: memoryNetwork().transport("a"),
    onEvent: () => {},
  });
  resources.use(node);
  await node.ready();
  // Watch the same table that's being written to, using prefixes of four different lengths.
  const watches = Array.from({ length: count }, (_, user) =>
    node.watch.notes.list(`user/${user}/`),
  );
  await Promise.all(watches.map((watch) => watch.next()));
  const write = (caller: number) => node.call.notes.set(`user/unwatched-${caller}/note`);
  return async (sampleMs) => {
    const before = process.cpuUsage();
    const { completed } = await closedLoop(write, IN_FLIGHT, sampleMs);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / completed;
  };
}
