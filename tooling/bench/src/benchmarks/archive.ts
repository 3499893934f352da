// Measures the overhead of archiving by comparing write throughput with and without uploads to S3.
// The S3 server runs on the same host, so the CPU it uses counts towards that overhead.
import assert from "node:assert";
import { setTimeout as delay } from "node:timers/promises";
import { closedLoop, type Load } from "../load.ts";
import type { Benchmark, Sample } from "../measure.ts";
import { fillOrders, orders } from "../orders.ts";
import { builtCommand, quorate } from "../systems/quorate.ts";
import { type Progress, startS3, untilArchived } from "../systems/s3.ts";
import { ask, membersOf } from "../systems/sqlite.ts";
import { Deployment, smallValue } from "../systems/system.ts";

const WRITERS = 64;
const ROWS = 10_000;
/** How long each workload runs, as a multiple of `--sample-ms`. It must span several uploads. */
const LOAD_LENGTH = 20;
const POLL_MS = 100;

type Running = { load(forMs: number): Promise<Load>; progress(): Promise<Progress> };
type Start = (resources: AsyncDisposableStack, archive?: string) => Promise<Running>;

export function archiveBenchmarks({
  usesSources = false,
  command = builtCommand,
} = {}): Benchmark[] {
  return [
    ...pairOf("archive-service", service(command)),
    ...pairOf("archive-sqlite", database(usesSources)),
  ];
}

function pairOf(name: string, start: Start): Benchmark[] {
  const common = { group: name, unit: "writes/s", needs: ["rclone"] } as const;
  const without: Benchmark["open"] = async (resources) => {
    const running = await start(resources);
    return (sampleMs) => takeSample(running, sampleMs);
  };
  const withArchive: Benchmark["open"] = async (resources) => {
    const running = await start(resources, await startS3(resources));
    return async (sampleMs) => {
      const sample = await takeSample(running, sampleMs);
      // Wait for pending uploads, or they would slow down the other cluster's sample.
      const { gaps } = await untilArchived(() => running.progress());
      return { ...sample, details: { ...sample.details, gaps: [gaps, "gaps"] } };
    };
  };
  return [
    { ...common, name: `${name}-without`, open: without },
    { ...common, name, comparedTo: `${name}-without`, open: withArchive },
  ];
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

function service(command: () => readonly string[]): Start {
  return async (resources, archive) => {
    const cluster = resources.use(await Deployment.start(quorate(command, { archive })));
    const { leader } = await cluster.roles();
    const store = resources.use(await cluster.connect(1));
    const write = (caller: number) => store.put(caller, `key-${caller}`, smallValue);
    return {
      load: (forMs) => closedLoop(write, WRITERS, forMs),
      async progress() {
        const response = await fetch(`http://127.0.0.1:${leader.http}/v1/status`);
        assert(response.ok, "failed to fetch the leader's status");
        // The cast is safe because these fields are part of the public HTTP API.
        return (await response.json()) as Progress;
      },
    };
  };
}

function database(usesSources: boolean): Start {
  return async (resources, archive) => {
    const system = membersOf("sqlite-member", { usesSources, archive });
    const cluster = resources.use(await Deployment.start(system));
    const { leader } = await cluster.roles();
    for (const sql of [orders.createTable, fillOrders(ROWS, 100), orders.createIndex]) {
      await ask(leader, "execute", sql);
    }
    return {
      load: (forMs) => ask(leader, "load", { inFlight: WRITERS, rows: ROWS, forMs }),
      progress: () => ask(leader, "status"),
    };
  };
}
