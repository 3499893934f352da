// The cost of an archive: the write rate of a cluster that uploads to S3, beside that of a cluster
// without an archive. The S3 server runs on this machine, so its work counts against the archive.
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
/** The length of a load, as a multiple of `--sample-ms`. It must span several uploads. */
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
      // The last uploads would otherwise slow the sample of the other cluster.
      const { gaps } = await untilArchived(() => running.progress());
      return { ...sample, details: { ...sample.details, gaps: [gaps, "gaps"] } };
    };
  };
  return [
    { ...common, name: `${name}-without`, open: without },
    { ...common, name, comparedTo: `${name}-without`, open: withArchive },
  ];
}

/** Both clusters are polled for their lag, so that the polling does not change the ratio. */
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
        assert(response.ok, "the leader has no status");
        // These fields are part of the published HTTP API.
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
