// A replicated database beside PostgreSQL with synchronous standbys, and beside plain SQLite. The
// systems stay up and take turns. If their data is wrong at the end, no figure is reported.
import { latencyOf } from "../load.ts";
import type { Benchmark, Sample } from "../measure.ts";
import type { Engine } from "../sql/application.ts";
import { type Calls, Installation } from "../sql/installation.ts";
import { coldWrites, pacedWrites, SAMPLE_LENGTH, warmUpWrites } from "../workloads.ts";

type Open = (engine: Engine["name"]) => Benchmark["open"];
type Measure = (installation: Installation, sampleMs: number) => Promise<Sample>;

const loads: Readonly<Record<string, Calls & { readonly besidePlain?: true }>> = {
  "insert-leader": { operation: "insert", callers: 1, at: "leader", besidePlain: true },
  "insert-follower": { operation: "insert", callers: 1, at: "follower" },
  "insert-48": { operation: "insert", callers: 48, at: "all" },
  "read-leader": { operation: "read", callers: 1, at: "leader" },
  "read-follower": { operation: "read", callers: 1, at: "follower" },
  "web-3": { operation: "web", callers: 3, at: "all" },
  "web-48": { operation: "web", callers: 48, at: "all", besidePlain: true },
  "web-stale": { operation: "staleWeb", callers: 48, at: "all" },
  "tpcb-follower": { operation: "transaction", callers: 1, at: "follower" },
  "tpcb-12": { operation: "transaction", callers: 12, at: "all" },
  "tpcb-batch": { operation: "batch", callers: 12, at: "all" },
};

export function sqliteBenchmarks({ usesSources = false } = {}): readonly Benchmark[] {
  const whenWarm = sharingWarmSystems(usesSources);
  const rates = Object.entries(loads).flatMap(([load, calls]) => {
    const row = { group: "sqlite", name: `sqlite-${load}`, unit: "calls/s" };
    const open = whenWarm((system, sampleMs) => system.measure(calls, SAMPLE_LENGTH * sampleMs));
    const plain = { ...row, name: `${row.name}-plain`, comparedTo: row.name, open: open("plain") };
    return [...(calls.besidePlain ? [plain] : []), ...besidePostgres(row, open)];
  });
  const paced = whenWarm(async (system, sampleMs) =>
    latencyOf(await system.insertOneByOne(pacedWrites(sampleMs))),
  );
  const cold: Open = (name) => () => async (sampleMs, isWarmUp) => {
    if (isWarmUp) return Number.NaN;
    await using resources = new AsyncDisposableStack();
    const system = await Installation.start({ name, usesSources }, resources);
    return latencyOf(await system.insertOneByOne(coldWrites(sampleMs)));
  };
  return [
    ...rates,
    ...besidePostgres({ group: "sqlite", name: "sqlite-paced", unit: "ms" }, paced),
    ...besidePostgres({ group: "sqlite-cold", name: "sqlite-cold", unit: "ms" }, cold),
  ];
}

/** The first sample of a group starts each system and warms it up. The later samples share it. */
function sharingWarmSystems(usesSources: boolean): (measure: Measure) => Open {
  const running = new Map<Engine["name"], Installation>();
  return (measure) => (name) => (resources) => async (sampleMs) => {
    let system = running.get(name);
    if (system === undefined) {
      system = await Installation.start({ name, usesSources }, resources);
      running.set(name, system);
      resources.defer(() => void running.delete(name));
      await system.insertOneByOne(warmUpWrites(sampleMs));
    }
    return measure(system, sampleMs);
  };
}

function besidePostgres(row: Omit<Benchmark, "open">, open: Open): readonly Benchmark[] {
  const theirName = `${row.name}-postgres`;
  return [
    { ...row, comparedTo: theirName, open: open("quorate") },
    { ...row, name: theirName, needs: ["postgres"], open: open("postgres") },
  ];
}
