// Compares replicated SQLite with plain SQLite and with PostgreSQL using synchronous standbys. All
// the systems stay running and take turns under load. Their data is audited at the end, and no
// results are reported if the audit fails.
//
// Reads use the default consistency, except in the rows whose names end with `-lease`.
import { latencyOf } from "../load.ts";
import { type Benchmark, type Sample, SAMPLE_LENGTH } from "../measure.ts";
import type { Engine } from "../sql/application.ts";
import { type Calls, Installation } from "../sql/installation.ts";
import type { ReadOptions } from "../sql/shop.ts";
import { coldWrites, warmUpWrites } from "../workloads.ts";

type Row = Pick<Benchmark, "group" | "name" | "unit">;
type Open = (engine: Engine["name"], reads?: ReadOptions) => Benchmark["open"];
type Measure = (installation: Installation, sampleMs: number) => Promise<number | Sample>;

interface Workload extends Calls {
  /** An extra engine to run this workload on, in addition to `@quorate/sqlite` and PostgreSQL. */
  readonly also?: "plain" | "driver";
}

/** Options for starting the systems in a benchmark group. */
interface Setup {
  /** The number of Quorate nodes. Defaults to 3. */
  readonly nodes?: number;
  /** Whether to warm up each system with sequential writes before its first sample. */
  readonly warmsWrites?: boolean;
}

const lease: ReadOptions = { consistency: "lease" };
/** The operations whose reads depend on the consistency level. */
const consistentReads: ReadonlySet<Calls["operation"]> = new Set(["page", "read", "web"]);

const loads: Readonly<Record<string, Workload>> = {
  "page-3": { operation: "page", callers: 3, at: "all", also: "driver" },
  "insert-beside-readers": {
    operation: "insert",
    callers: 1,
    at: "leader",
    beside: { operation: "read", callers: 3, at: "all", pauseMs: 5 },
    also: "driver",
  },
  "insert-leader": { operation: "insert", callers: 1, at: "leader", also: "plain" },
  "insert-follower": { operation: "insert", callers: 1, at: "follower" },
  "insert-48": { operation: "insert", callers: 48, at: "all" },
  "read-leader": { operation: "read", callers: 1, at: "leader" },
  "read-follower": { operation: "read", callers: 1, at: "follower" },
  "web-3": { operation: "web", callers: 3, at: "all" },
  "web-48": { operation: "web", callers: 48, at: "all", also: "plain" },
  "web-stale": { operation: "staleWeb", callers: 48, at: "all" },
  "tpcb-follower": { operation: "transaction", callers: 1, at: "follower" },
  "tpcb-12": { operation: "transaction", callers: 12, at: "all" },
  "tpcb-batch": { operation: "batch", callers: 12, at: "all" },
};

/** The pause outlasts the read lease, so every page load has to request a new one. */
const quietPages: Calls = { operation: "page", callers: 1, at: "follower", pauseMs: 40 };
const views: Calls = { operation: "view", callers: 1, at: "leader" };
/**
 * The writer pauses so that the followers can keep up, because a lagging follower isn't granted a
 * lease.
 */
const writesBesideViews: Calls = {
  operation: "insert",
  callers: 1,
  at: "leader",
  pauseMs: 2,
  beside: { operation: "view", callers: 3, at: "all", pauseMs: 1 },
};

export function sqliteBenchmarks(): readonly Benchmark[] {
  return [...onWarmSystems(), ...onOneNode(), ...imports(), pausedFollower(), ...onColdSystems()];
}

function onWarmSystems(): readonly Benchmark[] {
  const whenWarm = sharingSystems({ warmsWrites: true });
  const rates = Object.entries(loads).flatMap(([load, calls]) => {
    const unit = calls.operation === "page" ? "pages/s" : "calls/s";
    const row = { group: "sqlite", name: `sqlite-${load}`, unit };
    const open = whenWarm((system, sampleMs) => system.measure(calls, sampleMs));
    const plain = { ...row, name: `${row.name}-plain`, comparedTo: row.name, open: open("plain") };
    const { operation } = calls.beside ?? calls;
    const leased = leaseBeside("postgres", row, open);
    return [
      ...(calls.also === "plain" ? [plain] : []),
      ...beside("postgres", row, open),
      ...(consistentReads.has(operation) ? [leased] : []),
      ...(calls.also === "driver" ? driverBeside("postgres", row, open) : []),
    ];
  });
  const quietRow = { group: "sqlite", name: "sqlite-page-quiet", unit: "ms" };
  const quiet = whenWarm(async (system, sampleMs) =>
    latencyOf(await system.run(quietPages, sampleMs)),
  );
  const paced = whenWarm(async (system, sampleMs) => latencyOf(await system.insertPaced(sampleMs)));
  return [
    ...rates,
    ...beside("postgres", quietRow, quiet),
    leaseBeside("postgres", quietRow, quiet),
    ...driverBeside("postgres", quietRow, quiet),
    ...beside("postgres", { group: "sqlite", name: "sqlite-paced", unit: "ms" }, paced),
  ];
}

function onOneNode(): readonly Benchmark[] {
  const row = { group: "sqlite-alone", name: "sqlite-alone", unit: "pages/s" };
  const alone = sharingSystems({ nodes: 1 });
  const open = alone((system, sampleMs) => system.measure(views, sampleMs));
  return [
    ...beside("plain", row, open),
    leaseBeside("plain", row, open),
    ...driverBeside("plain", row, open),
  ];
}

/**
 * Imports run on separate systems, because the rows they add would slow down the other workloads.
 */
function imports(): readonly Benchmark[] {
  const shared = sharingSystems({});
  const importAt = (at: "leader" | "follower") =>
    shared((system, sampleMs) => system.importOrders(at, sampleMs));
  const row = { group: "sqlite-import", unit: "ms" };
  const driver = { ...row, comparedTo: "sqlite-import-plain" };
  return [
    { ...driver, name: "sqlite-import-leader", open: importAt("leader")("driver") },
    { ...driver, name: "sqlite-import-follower", open: importAt("follower")("driver") },
    { ...row, name: "sqlite-import-plain", open: importAt("leader")("plain") },
  ];
}

/**
 * Measures worst-case write latency while a follower that holds a lease is frozen. The result must
 * not exceed 100 ms.
 */
function pausedFollower(): Benchmark {
  const open = sharingSystems({})((system, sampleMs) =>
    system.longestWithPausedFollower(writesBesideViews, SAMPLE_LENGTH * sampleMs),
  );
  return {
    group: "sqlite-paused",
    name: "sqlite-paused-lease",
    unit: "ms",
    open: open("quorate", lease),
  };
}

function onColdSystems(): readonly Benchmark[] {
  const cold: Open = (name) => () => async (sampleMs, isWarmUp) => {
    if (isWarmUp) return Number.NaN;
    await using resources = new AsyncDisposableStack();
    const system = await Installation.start({ name }, resources);
    return latencyOf(await system.insertOneByOne(coldWrites(sampleMs)));
  };
  return beside("postgres", { group: "sqlite-cold", name: "sqlite-cold", unit: "ms" }, cold);
}

/** Starts each system on its first sample, and reuses it for the rest of the group's samples. */
function sharingSystems({ warmsWrites = false, ...setup }: Setup): (measure: Measure) => Open {
  const running = new Map<string, Installation>();
  return (measure) =>
    (name, reads = {}) =>
    (resources) =>
    async (sampleMs) => {
      const key = `${name} ${reads.consistency}`;
      let system = running.get(key);
      if (system === undefined) {
        system = await Installation.start({ name, reads, ...setup }, resources);
        running.set(key, system);
        resources.defer(() => void running.delete(key));
        if (warmsWrites) await system.insertOneByOne(warmUpWrites(sampleMs));
      }
      return measure(system, sampleMs);
    };
}

function beside(other: "postgres" | "plain", row: Row, open: Open): readonly Benchmark[] {
  const theirName = `${row.name}-${other}`;
  const needs = other === "postgres" ? [other] : undefined;
  return [
    { ...row, comparedTo: theirName, open: open("quorate") },
    { ...row, name: theirName, needs, open: open(other) },
  ];
}

function leaseBeside(other: "postgres" | "plain", row: Row, open: Open): Benchmark {
  const comparedTo = `${row.name}-${other}`;
  return { ...row, name: `${row.name}-lease`, comparedTo, open: open("quorate", lease) };
}

function driverBeside(other: "postgres" | "plain", row: Row, open: Open): readonly Benchmark[] {
  const comparedTo = `${row.name}-${other}`;
  return [
    { ...row, name: `${row.name}-driver`, comparedTo, open: open("driver") },
    { ...row, name: `${row.name}-driver-lease`, comparedTo, open: open("driver", lease) },
  ];
}
