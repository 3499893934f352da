// The application that the `sqlite-large` and `archive` benchmarks run.
//
// Usage: `sqlite-member SETTINGS_AS_JSON`
import assert from "node:assert";
import { type Database, openDatabase } from "@quorate/sqlite";
import { serveActions } from "./control-port.ts";
import { type ClosedLoad, closedLoop } from "./load.ts";
import { anyCustomer, anyId } from "./orders.ts";
import { takePeakMiB } from "./peak-memory.ts";

export interface Settings {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  readonly controlPort: number;
  readonly from: string | undefined;
  readonly archive: string | undefined;
  readonly archiveKey: string | undefined;
}

export interface Plan {
  readonly inFlight: number;
  /** Each update picks a random row ID between 1 and this number. */
  readonly rows: number;
  readonly forMs: number;
}

export type Actions = typeof actions;

const settings: Settings = JSON.parse(process.argv[2] ?? "");
// Start the clock here so that startup time doesn't include loading modules.
const startedAtMs = performance.now();
const cpuAtStart = process.cpuUsage();
const started = Promise.withResolvers<Database["node"]>();
const opening = openDatabase({
  id: settings.id,
  members: settings.members,
  data: settings.id,
  from: settings.from,
  archive: settings.archive,
  archiveKey: settings.archiveKey,
  // Use a long timeout so that calls survive large transactions and elections.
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

  /** Waits for `openDatabase` to finish, and returns the wall-clock and CPU time that it took. */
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
    assert(background !== undefined, "`endLoad` was called before `beginLoad`");
    background.stop.abort();
    return background.load;
  },

  takePeakMiB,
};

async function run(plan: Plan, signal?: AbortSignal): Promise<ClosedLoad> {
  const { db } = await opening;
  const sql = "update orders set customer = ? where id = ?";
  const update = () => db.execute(sql, [anyCustomer(), anyId(plan.rows)]);
  return closedLoop(update, plan.inFlight, plan.forMs, signal);
}

serveActions(actions, settings.controlPort);
