// The built service beside etcd and Redis, where they are installed. Each benchmark has a new cluster of its own.
import { setTimeout as delay } from "node:timers/promises";
import { closedLoop, type Load, openLoop, sampleOf } from "../load.ts";
import type { Benchmark, Sampler } from "../measure.ts";
import { cpuMs, highestPeakMiB } from "../processes.ts";
import { echo } from "../systems/echo.ts";
import { etcd } from "../systems/etcd.ts";
import { type BatchStore, builtCommand, overHttp, quorate } from "../systems/quorate.ts";
import { redis } from "../systems/redis.ts";
import {
  type Deployment,
  on,
  type ReadableStore,
  smallValue,
  type Store,
  type System,
} from "../systems/system.ts";
import { coldStart, failover, idle, latencyFloor, separately, starved } from "./situations.ts";

interface Workload<S> {
  readonly operation: (store: S, caller: number) => Promise<unknown>;
  readonly inFlight: number;
  /** Begins operations at this rate instead of waiting for earlier ones. */
  readonly perSecond?: number;
  /** Calls in an operation. */
  readonly callsEach?: number;
  /** Of a sample, as a multiple of `--sample-ms`. */
  readonly length?: number;
  /** Runs before the warm-up. */
  readonly fill?: (store: S, sampleMs: number) => Promise<unknown>;
}

const KEYS = 1000;
const MANY_KEYS = 1_000_000;
const BATCH = 100;
const WARM_UP_LENGTH = 10;
const largeValue = "v".repeat(512 * 1024);
const anyKey = (keys = KEYS): string => `key-${Math.floor(Math.random() * keys)}`;
const anyBatch = () => Array.from({ length: BATCH }, () => anyKey());
const keysFrom = (first: number) => Array.from({ length: KEYS }, (_, at) => `key-${first + at}`);
const put = (store: Store, caller: number) => store.put(caller, anyKey(), smallValue);

const writes = loaded({ inFlight: 256, operation: put });
const single = loaded({
  inFlight: 1,
  operation: put,
  // One write at a time would need half a minute until V8 has compiled its path.
  fill: (store, sampleMs) =>
    closedLoop((caller) => put(store, caller), 64, 2 * WARM_UP_LENGTH * sampleMs),
});
const steady = loaded({ inFlight: 4, perSecond: 2000, operation: put });
const large = loaded({
  inFlight: 8,
  operation: (store, caller) => store.put(caller, `key-${caller}`, largeValue),
});
const batches = loaded<BatchStore>({
  inFlight: 32,
  callsEach: BATCH,
  operation: (store) => store.putAll(anyBatch(), smallValue),
});
const million = loaded<BatchStore>({
  inFlight: 256,
  // Long enough that five samples include a snapshot.
  length: 20,
  operation: (store, caller) => store.put(caller, anyKey(MANY_KEYS), smallValue),
  async fill(store) {
    for (let from = 0; from < MANY_KEYS; from += KEYS)
      await store.putAll(keysFrom(from), smallValue);
  },
});
const reads = loaded<ReadableStore>({
  inFlight: 256,
  operation: (store, caller) => store.get(caller, anyKey()),
  fill: (store) => Promise.all(keysFrom(0).map((key) => store.put(0, key, smallValue))),
});
const killed = (cluster: Deployment) => failover(cluster, "SIGKILL");
const paused = (cluster: Deployment) => failover(cluster, "SIGSTOP");

/** `program` returns the command `quorate`. */
export function serviceBenchmarks(program = builtCommand): readonly Benchmark[] {
  const ours = quorate(program);
  const beside = (
    group: string,
    unit: string,
    open: (system: System<ReadableStore>) => Benchmark["open"],
  ) => [
    {
      group,
      unit,
      name: `service-${group}`,
      comparedTo: `service-${group}-etcd`,
      open: open(ours),
    },
    ...(etcd.isInstalled ? [{ group, unit, name: `service-${group}-etcd`, open: open(etcd) }] : []),
  ];
  const unit = "writes/s";
  const write = { group: "write", unit, comparedTo: "service-write" };
  return [
    ...beside("start", "ms", (system) => () => coldStart(system)),
    ...beside("write", unit, (system) => on(system, writes)),
    ...(redis.isInstalled
      ? [{ ...write, name: "service-write-redis", open: on(redis, writes) }]
      : []),
    { ...write, name: "service-million", open: on(ours, million) },
    {
      ...write,
      name: "service-http",
      comparedTo: "service-write-etcd",
      open: on(overHttp(ours), writes),
    },
    { ...write, name: "service-batch", open: on(ours, batches) },
    {
      group: "single",
      name: "service-single",
      unit,
      comparedTo: "service-single-floor",
      open: on(ours, single),
    },
    { group: "single", name: "service-single-floor", unit, open: on(echo, latencyFloor, 1) },
    ...beside("steady", unit, (system) => on(system, steady)),
    ...beside("read", "reads/s", (system) => on(system, reads)),
    ...beside("idle", "% of a core", (system) => on(system, idle)),
    { group: "killed", name: "service-killed", unit: "ms", open: on(ours, killed) },
    { group: "paused", name: "service-paused", unit: "ms", open: () => separately(ours, paused) },
    { ...write, group: "5", name: "service-nodes-5", open: on(ours, writes, 5) },
    { ...write, group: "7", name: "service-nodes-7", open: on(ours, writes, 7) },
    { group: "starved", name: "service-starved", unit, open: on(overHttp(ours), starved) },
    ...beside("large", unit, (system) => on(system, large)),
    // Not selected by `service`, because it takes another minute.
    ...(etcd.isInstalled
      ? [{ group: "etcd", name: "etcd-starved", unit, open: on(etcd, starved) }]
      : []),
  ];
}

function loaded<S extends Store = Store>(
  workload: Workload<S>,
): (cluster: Deployment<S>) => Sampler {
  const { inFlight, perSecond, callsEach = 1, length = 5, fill } = workload;
  const run = (operation: (caller: number) => Promise<unknown>, forMs: number): Promise<Load> =>
    perSecond === undefined
      ? closedLoop(operation, inFlight, forMs)
      : openLoop(operation, { perSecond, forMs });
  return (cluster) => async (sampleMs, isWarmUp) => {
    // New connections for each sample, because servers close idle ones.
    using store = await cluster.connect(inFlight);
    if (isWarmUp) await fill?.(store, sampleMs);
    await cluster.retry(() => workload.operation(store, 0));
    let failed = 0;
    // An election on a busy machine fails some operations. They do not count as work.
    const operation = (caller: number) =>
      workload.operation(store, caller).catch(() => delay(20, (failed += 1)));
    const [serversBefore, clientBefore] = [cpuMs(cluster.pids), cpuMs([process.pid])];
    const load = await run(operation, sampleMs * (isWarmUp ? WARM_UP_LENGTH : length));
    const perCall = (ms: number) =>
      [(1000 * ms) / (load.completed * callsEach), "µs/call"] as const;
    const details = {
      ...sampleOf(load).details,
      "servers-cpu": perCall(cpuMs(cluster.pids) - serversBefore),
      "client-cpu": perCall(cpuMs([process.pid]) - clientBefore),
      memory: [highestPeakMiB(cluster.pids), "MiB"] as const,
      failed: [failed, "operations"] as const,
    };
    return { value: load.perSecond * callsEach * (1 - failed / load.completed), details };
  };
}
