// A database on three processes with files and TCP, beside plain `node:sqlite` and dqlite. All run
// the statements of orders.ts, and each write is a transaction that is synced before its answer.
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { type ClosedLoad, closedLoop, sampleOf } from "../load.ts";
import type { Benchmark, Sample, Sampler } from "../measure.ts";
import { anyCustomer, anyId, INITIAL_ROWS, item, orders, preparation } from "../orders.ts";
import type { Plan } from "../sqlite-member.ts";
import { connectToLeader, dqlite } from "../systems/dqlite.ts";
import { ask, askBare, membersOf } from "../systems/sqlite.ts";
import { type Deployment, on, sharing } from "../systems/system.ts";
import { MIN_WARM_UP_IN_FLIGHT, SAMPLE_LENGTH, withCosts } from "../workloads.ts";

type Calls = Pick<Plan, "operation" | "inFlight"> & { readonly at: "leader" | "follower" };

const READ_UNIT = "µs of CPU/read";
/** The clusters whose table exists. */
const prepared = new WeakSet<Deployment>();

export function sqliteBenchmarks({ usesSources = false } = {}): readonly Benchmark[] {
  const onCluster = sharing(membersOf("sqlite-member", { usesSources }));
  const onDqlite = sharing(dqlite);
  const writes = (calls: Calls) => onCluster((cluster) => writesInside(cluster, calls));
  const reads = (calls: Calls) => onCluster((cluster) => readsInside(cluster, calls));
  const inserts = (inFlight: number) => [
    { name: `sqlite-plain-${inFlight}`, open: plainInserts(inFlight) },
    {
      name: `sqlite-leader-${inFlight}`,
      comparedTo: `sqlite-plain-${inFlight}`,
      open: writes({ operation: "insert", at: "leader", inFlight }),
    },
    {
      name: `sqlite-follower-${inFlight}`,
      comparedTo: `sqlite-leader-${inFlight}`,
      open: writes({ operation: "insert", at: "follower", inFlight }),
    },
    {
      name: `sqlite-dqlite-${inFlight}`,
      comparedTo: `sqlite-leader-${inFlight}`,
      needs: ["dqlite-demo"] as const,
      open: onDqlite((cluster) => dqliteInserts(cluster, inFlight)),
    },
  ];
  return [
    ...inserts(1),
    {
      name: "sqlite-bare-propose",
      comparedTo: "sqlite-leader-1",
      open: on(membersOf("bare-member", { usesSources }), proposals),
    },
    ...inserts(64),
    {
      name: "sqlite-transactions-16",
      open: writes({ operation: "transaction", at: "leader", inFlight: 16 }),
    },
    { name: "sqlite-plain-read", unit: READ_UNIT, open: plainReads },
    {
      name: "sqlite-stale-read",
      unit: READ_UNIT,
      comparedTo: "sqlite-plain-read",
      open: reads({ operation: "staleRead", at: "follower", inFlight: 1 }),
    },
    {
      name: "sqlite-linearizable-read-64",
      unit: READ_UNIT,
      comparedTo: "sqlite-plain-read",
      open: reads({ operation: "read", at: "follower", inFlight: 64 }),
    },
  ].map((benchmark) => ({ group: "sqlite", unit: "writes/s", ...benchmark }));
}

/** `longest-pause` includes the checkpoints: 64 writers cause several in each sample. */
async function writesInside(cluster: Deployment, calls: Calls): Promise<Sampler> {
  await prepare(cluster);
  return async (sampleMs, isWarmUp) => {
    const roles = await cluster.roles();
    const { leader, [calls.at]: caller } = roles;
    await ask(leader, "execute", orders.reset);
    const plan = { ...calls, ...shapeOf(calls.inFlight, sampleMs, isWarmUp), rows: INITIAL_ROWS };
    const before = await ask(leader, "status");
    const load = Promise.withResolvers<ClosedLoad>();
    const { value, details } = await withCosts(cluster, { leader, caller }, () => {
      load.resolve(ask(caller, "load", plan));
      return load.promise;
    });
    const { completed, longestPauseMs } = await load.promise;
    const entries = (await ask(leader, "status")).commitIndex - before.commitIndex;
    const batching = { "per-entry": [completed / entries, "transactions"] } as const;
    return { value, details: { ...details, ...batching, "longest-pause": [longestPauseMs, "ms"] } };
  };
}

/** The value is the processor time of all three members. */
async function readsInside(cluster: Deployment, calls: Calls): Promise<Sampler> {
  await prepare(cluster);
  return async (sampleMs) => {
    const { leader, [calls.at]: caller } = await cluster.roles();
    const plan = { ...calls, forMs: sampleMs, rows: INITIAL_ROWS };
    const { details } = await withCosts(cluster, { leader }, () => ask(caller, "load", plan));
    return details["servers-cpu"]?.[0] ?? Number.NaN;
  };
}

async function prepare(cluster: Deployment): Promise<void> {
  if (prepared.has(cluster)) return;
  prepared.add(cluster);
  const { leader } = await cluster.roles();
  for (const sql of preparation) await ask(leader, "execute", sql);
}

function proposals(cluster: Deployment): Sampler {
  return async (sampleMs, isWarmUp) => {
    const { leader } = await cluster.roles();
    const shape = shapeOf(1, sampleMs, isWarmUp);
    return withCosts(cluster, { leader, caller: leader }, () => askBare(leader, "load", shape));
  };
}

/**
 * The writers share one connection, on which their requests wait in order. dqlite holds its write
 * lock until the commit, and rejects the writes of other connections with `SQLITE_BUSY` meanwhile.
 */
async function dqliteInserts(cluster: Deployment, inFlight: number): Promise<Sampler> {
  if (!prepared.has(cluster)) {
    prepared.add(cluster);
    using connection = await connectToLeader(cluster);
    for (const sql of preparation) await connection.execute(sql);
  }
  return async (sampleMs) => {
    const { leader } = await cluster.roles();
    using connection = await connectToLeader(cluster);
    await connection.execute(orders.reset);
    const insert = await connection.prepare(orders.insert);
    return await withCosts(cluster, { leader }, () =>
      closedLoop(() => insert(anyCustomer(), item), inFlight, SAMPLE_LENGTH * sampleMs),
    );
  };
}

/** The writers share one connection. Its calls are synchronous, so they never wait for a lock. */
function plainInserts(inFlight: number): Benchmark["open"] {
  return (resources) => {
    const database = openPlain(resources);
    const insert = database.prepare(orders.insert);
    const write = async () => insert.run(BigInt(anyCustomer()), item);
    return (sampleMs) => {
      database.exec(orders.reset);
      return withOwnCpu(() => closedLoop(write, inFlight, SAMPLE_LENGTH * sampleMs));
    };
  };
}

function plainReads(resources: AsyncDisposableStack): Sampler {
  const select = openPlain(resources).prepare(orders.select);
  const read = async () => select.all(anyId(INITIAL_ROWS));
  return async (sampleMs) => {
    const { details } = await withOwnCpu(() => closedLoop(read, 1, sampleMs));
    return details["servers-cpu"]?.[0] ?? Number.NaN;
  };
}

function openPlain(resources: AsyncDisposableStack): DatabaseSync {
  const folder = resources.use(temporaryFolder("bench"));
  const database = resources.use(new DatabaseSync(join(folder.path, "plain.db")));
  // The cache has the size that a member uses.
  database.exec("pragma journal_mode = wal; pragma synchronous = full; pragma cache_size = -16384");
  for (const sql of preparation) database.exec(sql);
  return database;
}

async function withOwnCpu(run: () => Promise<ClosedLoad>): Promise<Sample> {
  const before = process.cpuUsage();
  const load = await run();
  const { user, system } = process.cpuUsage(before);
  const { value, details } = sampleOf(load);
  const cpu = [(user + system) / load.completed, "µs/call"] as const;
  return { value, details: { ...details, "servers-cpu": cpu } };
}

function shapeOf(inFlight: number, sampleMs: number, isWarmUp: boolean) {
  return {
    inFlight: isWarmUp ? Math.max(inFlight, MIN_WARM_UP_IN_FLIGHT) : inFlight,
    forMs: SAMPLE_LENGTH * sampleMs,
  };
}
