// The built service beside etcd and Redis, where they are installed. Each benchmark has a new cluster of its own.
import { setTimeout as delay } from "node:timers/promises";
import type { Benchmark, Sampler } from "../benchmark.ts";
import { closedLoop, type Load, openLoop, sampleOf } from "../load.ts";
import { cpuMs, highestPeakMiB } from "../process-usage.ts";
import { etcd } from "../systems/etcd.ts";
import { builtCommand, overHttp, quorate } from "../systems/quorate.ts";
import { redis } from "../systems/redis.ts";
import { Deployment, type ReadableStore, type Store, type System } from "../systems/system.ts";
import { coldStart, failover, idle, latencyFloor, smallValue, starved } from "./situations.ts";

const KEYS = 1000;
const MANY_KEYS = 1_000_000;
const BATCH = 100;
const largeValue = "v".repeat(512 * 1024);
const anyKey = (keys: number): string => `key-${Math.floor(Math.random() * keys)}`;

/** `program` returns the command `quorate`. */
export function serviceBenchmarks(program = builtCommand): readonly Benchmark[] {
  const ours = quorate(program);
  const put = (store: Store, caller: number) => store.put(caller, anyKey(KEYS), smallValue);
  const writes = (system: System, servers = 3) => loaded(system, { servers, inFlight: 256, operation: put });
  const batches = () =>
    loaded(ours, {
      inFlight: 32,
      callsEach: BATCH,
      operation: (store) =>
        store.putAll(
          Array.from({ length: BATCH }, () => anyKey(KEYS)),
          smallValue,
        ),
    });
  const million = () =>
    loaded(ours, {
      inFlight: 256,
      // Long enough that five samples include a snapshot.
      length: 20,
      operation: (store, caller) => store.put(caller, anyKey(MANY_KEYS), smallValue),
      async fill(store) {
        for (let from = 0; from < MANY_KEYS; from += 1000) await store.putAll(keysFrom(from), smallValue);
      },
    });
  const large = (system: System) =>
    loaded(system, { inFlight: 8, operation: (store, caller) => store.put(caller, `key-${caller}`, largeValue) });
  const beside = (group: string, unit: string, open: (system: System<ReadableStore>) => Promise<Sampler>) => [
    { group, unit, name: `service-${group}`, comparedTo: `service-${group}-etcd`, open: () => open(ours) },
    ...(etcd.isInstalled ? [{ group, unit, name: `service-${group}-etcd`, open: () => open(etcd) }] : []),
  ];
  const write = { group: "write", unit: "writes/s", comparedTo: "service-write" };
  const single = { group: "single", unit: "writes/s" };
  return [
    ...beside("start", "ms", coldStart),
    ...beside("write", "writes/s", writes),
    ...(redis.isInstalled ? [{ ...write, name: "service-write-redis", open: () => writes(redis) }] : []),
    { ...write, name: "service-million", open: million },
    { ...write, name: "service-http", comparedTo: "service-write-etcd", open: () => writes(overHttp(ours)) },
    { ...write, name: "service-batch", open: batches },
    {
      ...single,
      name: "service-single",
      comparedTo: "service-single-floor",
      open: () => loaded(ours, { inFlight: 1, operation: put }),
    },
    { ...single, name: "service-single-floor", open: latencyFloor },
    ...beside("steady", "writes/s", (system) => loaded(system, { inFlight: 4, perSecond: 2000, operation: put })),
    ...beside("read", "reads/s", reads),
    ...beside("idle", "% of a core", idle),
    { group: "killed", name: "service-killed", unit: "ms", open: () => failover(ours, "SIGKILL") },
    { group: "paused", name: "service-paused", unit: "ms", open: () => failover(ours, "SIGSTOP") },
    ...[5, 7].map((count) => ({
      ...write,
      group: `${count}`,
      name: `service-nodes-${count}`,
      open: () => writes(ours, count),
    })),
    { group: "starved", name: "service-starved", unit: "writes/s", open: () => starved(overHttp(ours)) },
    ...beside("large", "writes/s", large),
    // Not selected by `service`, because it takes another minute.
    ...(etcd.isInstalled ? [{ group: "etcd", name: "etcd-starved", unit: "writes/s", open: () => starved(etcd) }] : []),
  ];
}

function reads(system: System<ReadableStore>): Promise<Sampler> {
  return loaded(system, {
    inFlight: 256,
    operation: (store, caller) => store.get(caller, anyKey(KEYS)),
    fill: (store) => Promise.all(keysFrom(0).map((key) => store.put(0, key, smallValue))),
  });
}

function keysFrom(first: number): readonly string[] {
  return Array.from({ length: KEYS }, (_, at) => `key-${first + at}`);
}

interface Workload<S> {
  readonly operation: (store: S, caller: number) => Promise<unknown>;
  readonly inFlight: number;
  /** Begins operations at this rate instead of waiting for earlier ones. */
  readonly perSecond?: number;
  /** Calls in an operation. */
  readonly callsEach?: number;
  readonly servers?: number;
  /** Of a sample, as a multiple of `--sample-ms`. */
  readonly length?: number;
  readonly fill?: (store: S) => Promise<unknown>;
}

const WARM_UP_LENGTH = 10;

async function loaded<S extends Store>(system: System<S>, workload: Workload<S>): Promise<Sampler> {
  const { inFlight, perSecond, callsEach = 1, servers, length = 5, fill } = workload;
  const cluster = await Deployment.start(system, servers);
  let failed = 0;
  // An election on a busy machine fails some operations. They do not count as work.
  const operation = (store: S, caller: number) =>
    workload.operation(store, caller).catch(() => delay(20, (failed += 1)));
  const run = (store: S, forMs: number): Promise<Load> =>
    perSecond === undefined
      ? closedLoop((caller) => operation(store, caller), inFlight, forMs)
      : openLoop((caller) => operation(store, caller), { perSecond, forMs });
  return {
    async sample(sampleMs, isWarmUp) {
      // New connections for each sample, because servers close idle ones.
      using store = await cluster.connect(inFlight);
      if (isWarmUp) await fill?.(store);
      await cluster.retry(() => workload.operation(store, 0));
      failed = 0;
      const [serversBefore, clientBefore] = [cpuMs(cluster.pids), cpuMs([process.pid])];
      const load = await run(store, sampleMs * (isWarmUp ? WARM_UP_LENGTH : length));
      const perCall = (ms: number) => [(1000 * ms) / (load.completed * callsEach), "µs/call"] as const;
      const details = {
        ...sampleOf(load).details,
        "servers-cpu": perCall(cpuMs(cluster.pids) - serversBefore),
        "client-cpu": perCall(cpuMs([process.pid]) - clientBefore),
        memory: [highestPeakMiB(cluster.pids), "MiB"] as const,
        failed: [failed, "operations"] as const,
      };
      return { value: load.perSecond * callsEach * (1 - failed / load.completed), details };
    },
    close: () => cluster[Symbol.asyncDispose](),
  };
}
