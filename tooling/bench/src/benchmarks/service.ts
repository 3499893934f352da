// Compares the built service with etcd and Redis. Each benchmark has a new cluster of its own.
// Systems that are compared get the same numbers of connections and of requests in flight.
import { closedLoop } from "../load.ts";
import type { Benchmark } from "../measure.ts";
import type { NativeClient } from "../native-load.ts";
import { echo } from "../systems/echo.ts";
import { etcd, etcdReads, etcdWrites } from "../systems/etcd.ts";
import {
  builtCommand,
  httpWrites,
  overHttp,
  quorate,
  type ServiceStore,
} from "../systems/quorate.ts";
import { redis, redisWrites } from "../systems/redis.ts";
import { on, separately, smallValue, type Store, type System } from "../systems/system.ts";
import {
  loaded,
  loadedBy,
  MIN_WARM_UP_IN_FLIGHT,
  type Shape,
  WARM_UP_LENGTH,
} from "../workloads.ts";
import { coldStart, failover, type Failure, idle, latencyFloor, starved } from "./situations.ts";

type Service = System<ServiceStore>;
/** How a benchmark starts its servers and its load. */
type Setup = Pick<Benchmark, "open" | "needs">;

const KEYS = 1000;
const MANY_KEYS = 1_000_000;
const BATCH = 100;
const largeValue = "v".repeat(512 * 1024);
const unit = "writes/s";

const usual: Shape = { inFlight: 256, connections: 4 };
const oneConnection: Shape = { inFlight: 256, connections: 1 };
const manyConnections: Shape = { inFlight: 256, connections: 256 };
const oneInFlight: Shape = { inFlight: 1, connections: 1 };
const fewInFlight: Shape = { inFlight: 8, connections: 4 };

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
export const singleWrites = loaded({
  ...oneInFlight,
  operation: put,
  fill: (store, sampleMs) =>
    closedLoop(
      (caller) => put(store, caller),
      MIN_WARM_UP_IN_FLIGHT,
      2 * WARM_UP_LENGTH * sampleMs,
    ),
});
const steady = loaded({ ...usual, perSecond: 2000, operation: put });
const large = loaded({
  ...fewInFlight,
  operation: (store, caller) => store.put(caller, `key-${caller}`, largeValue),
});
const batches = loaded<ServiceStore>({
  ...usual,
  inFlight: 32,
  callsEach: BATCH,
  operation: (store, caller) => store.putAll(caller, anyBatch(), smallValue),
});
const million = loaded<ServiceStore>({
  ...usual,
  // Long enough that five samples include a snapshot.
  length: 20,
  operation: (store, caller) => store.put(caller, anyKey(MANY_KEYS), smallValue),
  async fill(store) {
    for (let from = 0; from < MANY_KEYS; from += KEYS) {
      await store.putAll(0, keysFrom(from), smallValue);
    }
  },
});
const reads = loaded<ServiceStore>({
  ...usual,
  operation: (store, caller) => store.get(caller, anyKey()),
  fill: (store) => store.putAll(0, keysFrom(0), smallValue),
});

/** Returns the benchmarks. `program` returns the command line that starts the service. */
export function serviceBenchmarks(program = builtCommand): readonly Benchmark[] {
  const ours = quorate(program);
  return [...writeRates(ours), ...otherLoads(ours), ...situations(ours)];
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
      open: on(ours, loadedBy(httpWrites, manyConnections)),
    },
    { ...write, group: "5", name: "service-nodes-5", open: on(ours, writes(usual), 5) },
    { ...write, group: "7", name: "service-nodes-7", open: on(ours, writes(usual), 7) },
  ];
}

function otherLoads(ours: Service): readonly Benchmark[] {
  const single = { group: "single", unit };
  return [
    ...besideEtcd(single, on(ours, singleWrites), etcdUnder(etcdWrites(smallValue), oneInFlight)),
    { ...single, name: "service-single-floor", open: on(echo, latencyFloor, 1) },
    ...besideEtcd({ group: "steady", unit }, on(ours, steady), { open: on(etcd, steady) }),
    ...besideEtcd({ group: "read", unit: "reads/s" }, on(ours, reads), etcdUnder(etcdReads, usual)),
    ...besideEtcd(
      { group: "large", unit },
      on(ours, large),
      etcdUnder(etcdWrites(largeValue), fewInFlight),
    ),
  ];
}

function situations(ours: Service): readonly Benchmark[] {
  const both = (group: string, groupUnit: string, open: (system: System) => Benchmark["open"]) =>
    besideEtcd({ group, unit: groupUnit }, open(ours), { open: open(etcd) });
  // Servers extend their timeouts after a failover, so each sample starts new servers.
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
    // The name `service` does not select this benchmark, because it takes another minute.
    { group: "etcd", name: "etcd-starved", unit, needs: ["etcd"], open: on(etcd, starved) },
  ];
}

function besideEtcd(
  row: { readonly group: string; readonly unit: string },
  open: Benchmark["open"],
  theirs: Setup,
): readonly Benchmark[] {
  const name = `service-${row.group}`;
  return [
    { ...row, name, comparedTo: `${name}-etcd`, open },
    { ...row, name: `${name}-etcd`, needs: ["etcd"], ...theirs },
  ];
}

function etcdUnder(client: NativeClient, shape: Shape): Setup {
  return { needs: ["etcd", "h2load"], open: on(etcd, loadedBy(client, shape)) };
}

function redisAt(shape: Shape): Setup {
  return {
    needs: ["redis-server", "redis-benchmark"],
    open: on(redis, loadedBy(redisWrites(KEYS), shape)),
  };
}
