// Lists all the benchmarks, in the order they appear in the report.
import type { Benchmark } from "./measure.ts";

/**
 * Loads all the benchmarks. If a file fails to load, logs the error and skips that file.
 *
 * With `--against`, these files run against another commit's packages, which may be missing some
 * exports. That shouldn't prevent unrelated benchmarks from running.
 */
export async function loadBenchmarks({
  keys,
  databaseMiB,
}: {
  readonly keys: number;
  readonly databaseMiB: number;
}): Promise<readonly Benchmark[]> {
  const files = await Promise.allSettled([
    import("./benchmarks/computing.ts").then((file) => [
      ...file.coreBenchmarks,
      ...file.stateBenchmarks,
      file.simulatorBenchmark,
    ]),
    import("./benchmarks/watches.ts").then((file) => file.watchBenchmarks),
    import("./benchmarks/sql-watches.ts").then((file) => file.sqlWatchBenchmarks),
    import("./benchmarks/messages.ts").then((file) => [
      ...file.codecBenchmarks,
      ...file.transportBenchmarks,
    ]),
    import("./benchmarks/storage.ts").then((file) => file.storageBenchmarks),
    import("./benchmarks/increments.ts").then((file) => file.incrementBenchmarks),
    import("./benchmarks/machines.ts").then((file) => file.machineBenchmarks),
    import("./benchmarks/calls.ts").then((file) => [
      ...file.embeddedBenchmarks(),
      ...file.embeddedBenchmarks({ usesWorker: true }),
      ...file.portBenchmarks(),
    ]),
    import("./benchmarks/library.ts").then((file) => file.libraryBenchmarks()),
    import("./benchmarks/catch-up.ts").then((file) => file.catchUpBenchmarks()),
    import("./benchmarks/key-value.ts").then((file) => [file.keyValueBenchmark()]),
    import("./benchmarks/large-state.ts").then((file) => [file.largeStateBenchmark(keys)]),
    import("./benchmarks/sqlite.ts").then((file) => file.sqliteBenchmarks()),
    import("./benchmarks/sqlite-large.ts").then((file) => file.largeBenchmarks(databaseMiB)),
    import("./benchmarks/archive.ts").then((file) => file.archiveBenchmarks()),
    import("./benchmarks/archive-large.ts").then((file) =>
      file.largeArchiveBenchmarks(databaseMiB),
    ),
    import("./benchmarks/archive-snapshot.ts").then((file) =>
      file.snapshotArchiveBenchmarks(databaseMiB),
    ),
    import("./benchmarks/archive-week.ts").then((file) => file.weekBenchmarks()),
    import("./benchmarks/witness.ts").then((file) => file.witnessBenchmarks()),
    import("./benchmarks/takeover.ts").then((file) => file.takeoverBenchmarks()),
    import("./benchmarks/service.ts").then((file) => file.serviceBenchmarks()),
    import("./benchmarks/capped.ts").then((file) => file.cappedBenchmarks()),
    import("./benchmarks/feeds.ts").then((file) => file.feedBenchmarks()),
    import("./benchmarks/prefix-deletes.ts").then((file) => file.prefixDeleteBenchmarks()),
    import("./benchmarks/locks.ts").then((file) => file.lockBenchmarks),
    import("./benchmarks/lock-waiters.ts").then((file) => file.lockWaiterBenchmarks()),
    import("./benchmarks/deploys.ts").then((file) => [file.deployBenchmark]),
    import("./benchmarks/soak.ts").then((file) => [file.soakBenchmark()]),
  ]);
  return files.flatMap((file) => {
    if (file.status === "fulfilled") return file.value;
    console.error("failed to load some benchmarks:", file.reason);
    return [];
  });
}
