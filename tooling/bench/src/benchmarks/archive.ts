// Measures the overhead of archiving by comparing write throughput without an archive, with uploads
// to S3, and with encrypted uploads. The S3 server runs on the same host, so the CPU it uses counts
// towards that overhead.
//
// The counter service runs Raft and encryption on its main thread, whereas SQLite uses a worker.
import assert from "node:assert";
import { setTimeout as delay } from "node:timers/promises";
import { closedLoop, type Load, openLoop } from "../load.ts";
import type { Benchmark, Sample } from "../measure.ts";
import { fillOrders, orders } from "../orders.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { benchmarkKey, type Progress, startS3, untilArchived } from "../systems/s3.ts";
import { ask, membersOf } from "../systems/sqlite.ts";
import { Deployment, largeValue, smallValue, type Store } from "../systems/system.ts";

const WRITERS = 64;
const LARGE_WRITERS = 8;
/** Fixed write rates, for finding out how much the archive can keep up with. */
const STEADY_MIB_PER_SECOND = [10, 20, 40];
const ROWS = 10_000;
/** How long each workload runs, as a multiple of `--sample-ms`. It must span several uploads. */
const LOAD_LENGTH = 20;
const POLL_MS = 100;

type Running = {
  readonly cluster: Deployment;
  load(forMs: number): Promise<Load>;
  progress(): Promise<Progress>;
};
type ArchiveOptions = { readonly archive?: string; readonly archiveKey?: string | undefined };
type Start = (resources: AsyncDisposableStack, options: ArchiveOptions) => Promise<Running>;
type Workload = (store: Store, forMs: number) => Promise<Load>;

export function archiveBenchmarks({ command = builtCommand } = {}): Benchmark[] {
  return [
    ...groupOf("archive-service", service(command, smallWrites)),
    ...groupOf("archive-sqlite", database()),
    ...groupOf("archive-bulk", service(command, largeWrites)),
    ...STEADY_MIB_PER_SECOND.flatMap((rate) =>
      pairOf(`archive-steady-${rate}`, service(command, steadyWrites(rate))),
    ),
  ];
}

const common = { unit: "writes/s", needs: ["rclone"] } as const;

/** Adds a cluster without an archive to `pairOf`, as the plain archive's baseline. */
function groupOf(name: string, start: Start): Benchmark[] {
  const baseline = `${name}-without`;
  const open: Benchmark["open"] = async (resources) => {
    const running = await start(resources, {});
    return (sampleMs) => takeSample(running, sampleMs);
  };
  return [{ ...common, group: name, name: baseline, open }, ...pairOf(name, start, baseline)];
}

/** Compares an encrypted archive with a plain one. */
function pairOf(name: string, start: Start, baseline?: string): Benchmark[] {
  const plain = withArchive(start);
  const encrypted = withArchive(start, benchmarkKey);
  return [
    { ...common, group: name, name, comparedTo: baseline, open: plain },
    { ...common, group: name, name: `${name}-encrypted`, comparedTo: name, open: encrypted },
  ];
}

function withArchive(start: Start, archiveKey = "none"): Benchmark["open"] {
  return async (resources) => {
    const running = await start(resources, { archive: await startS3(resources), archiveKey });
    return async (sampleMs) => {
      const before = await running.cluster.roles();
      const sample = await takeSample(running, sampleMs);
      // Wait for pending uploads, or they would slow down the next cluster's sample.
      const { gaps } = await untilArchived(() => running.progress());
      const elections = (await running.cluster.roles()).term - before.term;
      return {
        ...sample,
        details: { ...sample.details, gaps: [gaps, "gaps"], elections: [elections, "elections"] },
      };
    };
  };
}

/**
 * Polls the archive lag even on the cluster that has no archive, so that the cost of polling
 * doesn't skew the comparison.
 */
async function takeSample(running: Running, sampleMs: number): Promise<Sample> {
  const loading = running.load(LOAD_LENGTH * sampleMs);
  let longestLagMs = 0;
  let load: Load | void;
  do {
    load = await Promise.race([loading, delay(POLL_MS)]);
    const { archive } = await running.progress();
    longestLagMs = Math.max(longestLagMs, archive?.lagMs ?? Number.NaN);
  } while (load === undefined);
  return {
    value: load.perSecond,
    details: { p99: [load.latenciesMs.p99, "ms"], "longest-lag": [longestLagMs, "ms"] },
  };
}

function smallWrites(store: Store, forMs: number): Promise<Load> {
  return closedLoop((caller) => store.put(caller, `key-${caller}`, smallValue), WRITERS, forMs);
}

function largeWrites(store: Store, forMs: number): Promise<Load> {
  return closedLoop((caller) => putLarge(store, caller), LARGE_WRITERS, forMs);
}

function steadyWrites(mibPerSecond: number): Workload {
  const perSecond = (mibPerSecond * 2 ** 20) / largeValue.length;
  return (store, forMs) => openLoop((caller) => putLarge(store, caller), { perSecond, forMs });
}

function putLarge(store: Store, caller: number): Promise<unknown> {
  return store.put(caller, `key-${caller % LARGE_WRITERS}`, largeValue);
}

function service(command: () => readonly string[], workload: Workload): Start {
  return async (resources, options) => {
    const cluster = resources.use(await Deployment.start(quorate(command, options)));
    const { leader } = await cluster.roles();
    const store = resources.use(await cluster.connect(1));
    return {
      cluster,
      load: (forMs) => workload(store, forMs),
      async progress() {
        const response = await fetch(`http://127.0.0.1:${leader.http}/v1/status`);
        assert(response.ok, "failed to fetch the leader's status");
        // The cast is safe because these fields are part of the public HTTP API.
        return (await response.json()) as Progress;
      },
    };
  };
}

function database(): Start {
  return async (resources, options) => {
    const system = membersOf("sqlite-member", options);
    const cluster = resources.use(await Deployment.start(system));
    const { leader } = await cluster.roles();
    for (const sql of [orders.createTable, fillOrders(ROWS, 100), orders.createIndex]) {
      await ask(leader, "execute", sql);
    }
    return {
      cluster,
      load: (forMs) => ask(leader, "load", { inFlight: WRITERS, rows: ROWS, forMs }),
      progress: () => ask(leader, "status"),
    };
  };
}
