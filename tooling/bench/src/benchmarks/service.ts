// Compares the built counter service with etcd and Redis. Every benchmark gets its own fresh
// cluster, and the systems in a comparison get the same number of connections and in-flight
// requests.
import { acrossSnapshot, PATIENCE } from "../across-snapshot.ts";
import { latencyOf, type Load, oneByOne, type Sequence } from "../load.ts";
import { type Benchmark, SAMPLE_LENGTH, type Sampler } from "../measure.ts";
import { h2loadOneByOne, type HttpClient, reconnecting } from "../native-load.ts";
import { etcd, etcdReads, etcdWrites } from "../systems/etcd.ts";
import {
  builtCommand,
  httpReads,
  httpWrites,
  overHttp,
  quorate,
  type ServiceStore,
} from "../systems/quorate.ts";
import { redis, redisWrites } from "../systems/redis.ts";
import { requestSnapshot } from "../systems/snapshots.ts";
import {
  type Deployment,
  largeValue,
  on,
  separately,
  smallValue,
  type Store,
  type System,
} from "../systems/system.ts";
import {
  coldWrites,
  loaded,
  loadedBy,
  loadedOnKeptConnections,
  pacedWrites,
  type Shape,
  warmUpWrites,
} from "../workloads.ts";
import { coldStart, failover, type Failure, idle, starved } from "./situations.ts";

type Service = System<ServiceStore>;
/** Describes how a benchmark starts its servers and its load generator. */
type Setup = Pick<Benchmark, "open" | "needs">;
type Writer = (cluster: Deployment, sequence: Sequence) => Promise<Load>;

const KEYS = 1000;
const MANY_KEYS = 1_000_000;
const BATCH = 100;
const unit = "writes/s";

/**
 * etcd is about 20% slower for the first second after being idle, so short samples would be unfair
 * to it.
 */
const length = 5 * SAMPLE_LENGTH;
const usual: Shape = { inFlight: 256, connections: 4, length };
const oneConnection: Shape = { inFlight: 256, connections: 1, length };
const manyConnections: Shape = { inFlight: 256, connections: 256, length };
const oneInFlight: Shape = { inFlight: 1, connections: 1, length };
const fewInFlight: Shape = { inFlight: 8, connections: 4, length };

const failures: Readonly<Record<string, Failure>> = {
  "busy-killed": { signal: "SIGKILL", isIdle: false },
  "busy-silent": { signal: "SIGSTOP", isIdle: false },
  "idle-killed": { signal: "SIGKILL", isIdle: true },
  "idle-silent": { signal: "SIGSTOP", isIdle: true },
};

export const anyKey = (keys = KEYS): string => `key-${Math.floor(Math.random() * keys)}`;
const anyBatch = () => Array.from({ length: BATCH }, () => anyKey());
const keysFrom = (first: number) => Array.from({ length: KEYS }, (_, at) => `key-${first + at}`);
const put = (store: Store, caller: number) => store.put(caller, anyKey(), smallValue);

export const writes = (shape: Shape) => loaded({ ...shape, operation: put });
export const singleWrites = (shape: Shape) =>
  loaded({
    ...shape,
    operation: put,
    fill: (store, sampleMs) => oneByOne((caller) => put(store, caller), warmUpWrites(sampleMs)),
  });
// Use the same long, fixed duration for both systems, because rare stalls only show up in the p99
// of a long sample.
const steady = loaded({ ...usual, perSecond: 2000, length: PATIENCE, patience: 0, operation: put });
const large = loaded({
  ...fewInFlight,
  operation: (store, caller) => store.put(caller, `key-${caller}`, largeValue),
});
const largeToEtcd = loadedBy(reconnecting(etcdWrites(largeValue)), fewInFlight);
const batches = loaded<ServiceStore>({
  ...usual,
  inFlight: 32,
  callsEach: BATCH,
  operation: (store, caller) => store.putAll(caller, anyBatch(), smallValue),
});
const million = loaded<ServiceStore>({
  ...usual,
  // With a million keys, snapshots are rare but expensive, so forcing one early would overstate
  // their cost.
  patience: 20 * PATIENCE,
  operation: (store, caller) => store.put(caller, anyKey(MANY_KEYS), smallValue),
  async fill(store) {
    for (let from = 0; from < MANY_KEYS; from += KEYS) {
      await store.putAll(0, keysFrom(from), smallValue);
    }
  },
});
const reads = loaded<ServiceStore>({
  ...usual,
  onlyReads: true,
  operation: (store, caller) => store.get(caller, anyKey()),
  fill: (store) => store.putAll(0, keysFrom(0), smallValue),
});

/**
 * Returns the counter service benchmarks. `program` supplies the command line for starting the
 * service.
 */
export function serviceBenchmarks(program = builtCommand): readonly Benchmark[] {
  const ours: Service = {
    ...quorate(program),
    snapshots: { directoryOf: ({ id }) => id, request: ({ http }) => requestSnapshot(http) },
  };
  return [...writeRates(ours), ...latencies(ours), ...otherLoads(ours), ...situations(ours)];
}

function writeRates(ours: Service): readonly Benchmark[] {
  const besideEtcdAt = (group: string, shape: Shape) =>
    besideEtcd({ group, unit }, on(ours, writes(shape)), etcdUnder(etcdWrites(smallValue), shape));
  const write = { group: "write", unit, comparedTo: "service-write" };
  const many = { group: "connections-256", unit, comparedTo: "service-connections-256" };
  return [
    ...besideEtcdAt("write", usual),
    { ...write, name: "service-write-redis", ...redisAt(usual) },
    { ...write, name: "service-million", open: on(ours, million) },
    { ...write, name: "service-batch", open: on(ours, batches) },
    ...besideEtcdAt("connections-1", oneConnection),
    ...besideEtcdAt("connections-256", manyConnections),
    { ...many, name: "service-connections-256-redis", ...redisAt(manyConnections) },
    {
      ...many,
      name: "service-connections-256-redis-wait",
      needs: ["redis-server"],
      open: on(redis, writes(manyConnections)),
    },
    {
      ...many,
      name: "service-http",
      comparedTo: "service-connections-256-etcd",
      needs: ["h2load"],
      open: on(ours, loadedOnKeptConnections(httpWrites, manyConnections)),
    },
    { ...write, group: "5", name: "service-nodes-5", open: on(ours, writes(usual), 5) },
    { ...write, group: "7", name: "service-nodes-7", open: on(ours, writes(usual), 7) },
  ];
}

/**
 * Measures latency with one write in flight: after a cold start, after warming up, and after
 * warming up with pauses between the writes.
 */
function latencies(ours: Service): readonly Benchmark[] {
  const needs = ["etcd", "h2load"] as const;
  const writeToEtcd = withH2load(etcdWrites(smallValue));
  const coldEtcd = { needs, open: separately(etcd, cold(writeToEtcd)) };
  const warmEtcd = etcdUnder(etcdWrites(smallValue), oneInFlight);
  const pacedEtcd = { needs, open: on(etcd, paced(writeToEtcd)) };
  return [
    ...besideEtcd({ group: "cold", unit: "ms" }, separately(ours, cold(writeToService)), coldEtcd),
    ...besideEtcd({ group: "single", unit }, on(ours, singleWrites(oneInFlight)), warmEtcd),
    // An idle client takes time to wake up too, so both systems have to use the same one.
    ...besideEtcd(
      { group: "paced", unit: "ms", needs: ["h2load"] },
      on(ours, paced(withH2load(httpWrites))),
      pacedEtcd,
    ),
  ];
}

function cold(write: Writer): (cluster: Deployment) => Sampler {
  return (cluster) => async (sampleMs) => latencyOf(await write(cluster, coldWrites(sampleMs)));
}

function paced(write: Writer): (cluster: Deployment) => Sampler {
  return (cluster) => async (sampleMs, isWarmUp) => {
    if (isWarmUp) return latencyOf(await write(cluster, warmUpWrites(sampleMs)));
    const run = () => write(cluster, pacedWrites(sampleMs));
    return latencyOf(await acrossSnapshot(run, cluster.snapshots, PATIENCE * sampleMs));
  };
}

export async function writeToService(cluster: Deployment, sequence: Sequence): Promise<Load> {
  using store = await cluster.connect(1);
  // Open the connection with an untimed write, since h2load doesn't count connection setup either.
  await put(store, 0);
  return await oneByOne((caller) => put(store, caller), sequence);
}

/** Returns a writer that sends one request at a time, and rejects if any of them fails. */
function withH2load(client: HttpClient): Writer {
  return async (cluster, sequence) => {
    const { leader } = await cluster.roles();
    const load = await client(leader, (request) => h2loadOneByOne(request, sequence));
    const { failed = 0 } = load;
    if (failed > 0) throw new Error(`${failed} of ${load.completed} writes were rejected`);
    return load;
  };
}

function otherLoads(ours: Service): readonly Benchmark[] {
  return [
    ...besideEtcd({ group: "steady", unit }, on(ours, steady), { open: on(etcd, steady) }),
    ...besideEtcd({ group: "read", unit: "reads/s" }, on(ours, reads), etcdUnder(etcdReads, usual)),
    {
      group: "read",
      name: "service-read-http",
      unit: "reads/s",
      comparedTo: "service-read-etcd",
      needs: ["h2load"],
      open: on(ours, loadedOnKeptConnections(httpReads, { ...manyConnections, onlyReads: true })),
    },
    // HTTP/1.1 needs a separate connection for each concurrent request, so for a fair comparison,
    // also measure etcd with the same number of connections.
    {
      group: "read",
      name: "service-read-http-etcd",
      unit: "reads/s",
      comparedTo: "service-read-http",
      ...etcdUnder(etcdReads, manyConnections),
    },
    ...besideEtcd({ group: "large", unit }, onNewServers(ours, large), {
      needs: ["etcd", "h2load"],
      open: onNewServers(etcd, largeToEtcd),
    }),
  ];
}

/**
 * Starts and warms up fresh servers for every sample.
 *
 * etcd keeps every value in memory, so each large write adds 3 MiB across its three servers. In a
 * VM, touching memory for the first time is slow enough to double etcd's CPU time per write. Fresh
 * servers avoid that by reusing the memory that the previous ones freed.
 */
function onNewServers<S extends Store>(
  system: System<S>,
  open: (servers: Deployment<S>) => Sampler,
): Benchmark["open"] {
  return separately(system, (servers) => async (sampleMs) => {
    const sample = open(servers);
    await sample(sampleMs, true);
    return sample(sampleMs, false);
  });
}

function situations(ours: Service): readonly Benchmark[] {
  const both = (group: string, groupUnit: string, open: (system: System) => Benchmark["open"]) =>
    besideEtcd({ group, unit: groupUnit }, open(ours), { open: open(etcd) });
  // Start fresh servers for every sample, because servers lengthen their timeouts after a failover.
  const failovers = Object.entries(failures).flatMap(([name, failure]) =>
    both(`failover-${name}`, "ms", (system) =>
      separately(system, (cluster) => failover(cluster, failure)),
    ),
  );
  return [
    ...both("start", "ms", (system) => () => coldStart(system)),
    ...both("idle", "% of a core", (system) => on(system, idle)),
    ...failovers,
    { group: "starved", name: "service-starved", unit, open: on(overHttp(ours), starved) },
    // This takes an extra minute, so it's named so that selecting `service` doesn't include it.
    { group: "etcd", name: "etcd-starved", unit, needs: ["etcd"], open: on(etcd, starved) },
  ];
}

function besideEtcd(
  row: Pick<Benchmark, "unit" | "needs"> & { readonly group: string },
  open: Benchmark["open"],
  theirs: Setup,
): readonly Benchmark[] {
  const name = `service-${row.group}`;
  return [
    { ...row, name, comparedTo: `${name}-etcd`, open },
    { ...row, name: `${name}-etcd`, needs: ["etcd"], ...theirs },
  ];
}

function etcdUnder(client: HttpClient, shape: Shape): Setup {
  // The HTTP benchmarks keep their connections between samples, so their baselines do too.
  const open =
    shape === manyConnections
      ? loadedOnKeptConnections(client, shape)
      : loadedBy(reconnecting(client), shape);
  return { needs: ["etcd", "h2load"], open: on(etcd, open) };
}

function redisAt(shape: Shape): Setup {
  return {
    needs: ["redis-server", "redis-benchmark"],
    open: on(redis, loadedBy(redisWrites(KEYS), shape)),
  };
}
