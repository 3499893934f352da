// The application of `sqlite-large` and `archive`: `sqlite-member SETTINGS_AS_JSON`.
import assert from "node:assert";
import { readFileSync, writeFileSync } from "node:fs";
import { type Database, openDatabase } from "@quorate/sqlite";
import { serveActions } from "./control-port.ts";
import { type ClosedLoad, closedLoop } from "./load.ts";
import { anyCustomer, anyId } from "./orders.ts";

export interface Settings {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly controlPort: number;
  readonly from: string | undefined;
  readonly archive: string | undefined;
}

export interface Plan {
  readonly inFlight: number;
  /** The updates choose among the rows with ids up to this number. */
  readonly rows: number;
  readonly forMs: number;
}

export type Actions = typeof actions;

const settings: Settings = JSON.parse(process.argv[2] ?? "");
// Loading the modules does not count as a part of the start.
const startedAtMs = performance.now();
const cpuAtStart = process.cpuUsage();
const started = Promise.withResolvers<Database["node"]>();
const opening = openDatabase({
  id: settings.id,
  members: settings.members,
  data: settings.id,
  from: settings.from,
  // With --against, an older version would reject the name of this option.
  ...(settings.archive !== undefined && { archive: settings.archive }),
  // A large transaction or an election must not fail a call.
  timeoutMs: 240_000,
}).then(async (db) => {
  started.resolve(db.node);
  await db.ready();
  const { user, system } = process.cpuUsage(cpuAtStart);
  return { db, elapsedMs: performance.now() - startedAtMs, cpuMs: (user + system) / 1000 };
});
let background: { readonly load: Promise<ClosedLoad>; readonly stop: AbortController } | undefined;

const actions = {
  async status() {
    const status = (await started.promise).raft.currentStatus();
    const { role, term, commitIndex, firstIndex, incomingSnapshot, archive } = status;
    return {
      isLeader: role === "leader",
      term,
      commitIndex,
      firstIndex,
      incomingSnapshot,
      archive,
    };
  },

  /** Waits for `openDatabase`. Returns the time and the CPU time that it took. */
  async opened() {
    const { elapsedMs, cpuMs } = await opening;
    return { elapsedMs, cpuMs };
  },

  execute: async (sql: string) => (await opening).db.execute(sql),

  backup: async (path: string) => (await opening).db.backup(path),

  async checkpoint() {
    await (await started.promise).raft.takeSnapshot();
  },

  load: (plan: Plan) => run(plan),

  beginLoad(plan: Omit<Plan, "forMs">) {
    const stop = new AbortController();
    background = { load: run({ ...plan, forMs: Infinity }, stop.signal), stop };
  },

  endLoad() {
    assert(background !== undefined, "no load has begun");
    background.stop.abort();
    return background.load;
  },

  /** Returns the peak of the resident memory since the previous call. See proc(5). */
  takePeakMiB() {
    const status = readFileSync("/proc/self/status", "utf8");
    writeFileSync("/proc/self/clear_refs", "5");
    return Number(/^VmHWM:\s+(\d+) kB$/m.exec(status)?.[1]) / 1024;
  },
};

async function run(plan: Plan, signal?: AbortSignal): Promise<ClosedLoad> {
  const { db } = await opening;
  const sql = "update orders set customer = ? where id = ?";
  const update = () => db.execute(sql, [anyCustomer(), anyId(plan.rows)]);
  return closedLoop(update, plan.inFlight, plan.forMs, signal);
}

serveActions(actions, settings.controlPort);
