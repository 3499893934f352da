// Measures the latency of a single write to each system, and records how many fsyncs and round
// trips that write has to wait for.
import { writeToService } from "../benchmarks/service.ts";
import { sequentialWriteMs } from "../library/samplers.ts";
import type { Load } from "../load.ts";
import type { Benchmark } from "../measure.ts";
import type { Engine } from "../sql/application.ts";
import { Installation } from "../sql/installation.ts";
import { etcd } from "../systems/etcd.ts";
import { hashicorp, raftNode, withBuiltPackages } from "../systems/library.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { redis, redisWrites } from "../systems/redis.ts";
import { type Deployment, on, type System } from "../systems/system.ts";

/** Only steps that happen one after another are counted, not those that overlap. */
export interface Steps {
  readonly syncs: number;
  readonly roundTrips: number;
}

export type Probe = Benchmark & Steps;

const WRITES = 10;

const probes: readonly Omit<Probe, "unit">[] = [
  // The leader syncs its own log while it waits for a follower.
  { name: "RaftNode", syncs: 1, roundTrips: 1, open: library(raftNode(withBuiltPackages)) },
  {
    name: "RaftNode with SQLite log storage",
    syncs: 1,
    roundTrips: 1,
    open: library(raftNode(withBuiltPackages, { storage: "sqlite" })),
  },
  // BoltDB syncs twice per batch, and the leader finishes writing before it replicates.
  {
    name: "hashicorp/raft",
    needs: ["hashicorp/raft"],
    syncs: 4,
    roundTrips: 1,
    open: library(hashicorp()),
  },
  {
    name: "hashicorp/raft with an ideal log",
    needs: ["hashicorp/raft"],
    syncs: 2,
    roundTrips: 1,
    open: library(hashicorp({ hasIdealLog: true })),
  },
  // A separate client adds a second round trip.
  { name: "counter service", syncs: 1, roundTrips: 2, open: service(quorate(builtCommand)) },
  { name: "etcd", needs: ["etcd"], syncs: 1, roundTrips: 2, open: service(etcd) },
  // Without WAIT, the primary replies before a replica has the write.
  {
    name: "Redis, no WAIT",
    needs: ["redis-server", "redis-benchmark"],
    syncs: 1,
    roundTrips: 1,
    open: on(redis, (cluster) => async () => medianMs(await writeWithoutWait(cluster))),
  },
  { name: "Redis, WAIT 1", needs: ["redis-server"], syncs: 2, roundTrips: 2, open: service(redis) },
  // The application is also the leader, so there's no separate client.
  { name: "replicated SQLite", syncs: 1, roundTrips: 1, open: sql("quorate") },
  { name: "better-sqlite3 driver", syncs: 1, roundTrips: 1, open: sql("driver") },
  { name: "plain SQLite", syncs: 1, roundTrips: 0, open: sql("plain") },
  // The primary syncs its WAL before sending it to the standbys.
  { name: "PostgreSQL", needs: ["postgres"], syncs: 2, roundTrips: 2, open: sql("postgres") },
];

export const singleWriteProbes: readonly Probe[] = probes.map((probe) => ({
  ...probe,
  unit: "ms",
}));

function library(system: System): Benchmark["open"] {
  return on(system, (cluster) => () => sequentialWriteMs(cluster, WRITES));
}

function service(system: System): Benchmark["open"] {
  return on(
    system,
    (cluster) => async () => medianMs(await writeToService(cluster, { count: WRITES })),
  );
}

async function writeWithoutWait(cluster: Deployment): Promise<Load> {
  const { leader } = await cluster.roles();
  return redisWrites(1)(leader, { inFlight: 1, connections: 1, forMs: 1 });
}

function sql(name: Engine["name"]): Benchmark["open"] {
  return async (resources) => {
    const system = await Installation.start({ name }, resources);
    return async () => medianMs(await system.insertOneByOne({ count: WRITES }));
  };
}

function medianMs({ latenciesMs }: Load): number {
  return latenciesMs.p50;
}
