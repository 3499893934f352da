// `openDatabase`, which calls `start` of the package `quorate` with a worker thread and the engine
// for SQLite.

import { existsSync, rmSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { QuorateError, systemClock } from "@quorate/contracts";
import type { AdapterModule } from "@quorate/node";
import { secureRandom } from "@quorate/raft/internal";
import type { State } from "@quorate/state";
import { DATABASE_FOLDER, markDatabaseIn, restoredFileIn } from "@quorate/storage-file/internal";
import { start } from "quorate";
import type { Database } from "./database.ts";
import { checkOptions, type DatabaseOptions } from "./options.ts";
import { checkPlatform } from "./start/platform.ts";
import { startDatabase } from "./start/start-database.ts";

/**
 * The log that is kept for members that were away. A node would keep as much as the size of its
 * state. But a start reads the whole log, so its time would grow with the size of the database.
 */
const RETAINED_BYTES = 64 * 2 ** 20;
const RETAINED_ENTRIES = 50_000;

/**
 * Starts a member of a cluster with a SQLite database. Without `peers` and `members` it runs alone
 * and opens no port, and its data can later grow into a cluster.
 *
 * Resolves when the cluster has a leader and this member has caught up. It waits for that without
 * limit, unless `signal` aborts. Rejects with `QUORATE_RUNTIME_UNSUPPORTED` if Node, SQLite or the
 * file system cannot replicate a database, and otherwise like `start` of the package `quorate`.
 *
 * @example
 * const { PEERS: peers, SECRET: secret } = process.env;
 * await using db = await openDatabase({ data: "./data", peers, secret });
 * await db.migrate(["create table orders (id integer primary key, item text)"]);
 * const [order] = await db.sql`insert into orders (item) values (${item}) returning *`;
 */
export async function openDatabase<S extends State = Record<string, never>>(
  options: DatabaseOptions<S> = {},
): Promise<Database<S>> {
  checkOptions(options);
  const { data = "./data", from, setup, timeoutMs, signal, onStarted, ...others } = options;
  const { pageLimits, statementHangMs, ...ofStart } = others;
  const { store, ...tuning } = options.snapshots ?? {};
  const directory = join(resolve(data), DATABASE_FOLDER);
  const stores = options.storage ?? inWorker("files", resolve(data));
  const composed = {
    ...ofStart,
    // Without the option, `S` has no definitions.
    state: options.state ?? ({} as S),
    worker: options.worker ?? true,
    storage: inWorker("storesWithDatabase", { directory, stores, store }),
    snapshots: {
      ...tuning,
      retainBytes: tuning.retainBytes ?? RETAINED_BYTES,
      retainEntries: tuning.retainEntries ?? RETAINED_ENTRIES,
    },
  };
  checkIsNoFile(data);
  await checkPlatform(directory, setup);
  // The backup that `quorate restore` has left is newer than the file in the option.
  const restored = restoredFileIn(resolve(data));
  const imported = existsSync(restored) ? restored : from;
  const database = await startDatabase({
    directory,
    from: imported === undefined ? undefined : resolve(imported),
    setup,
    timeoutMs,
    statementHangMs,
    signal,
    onStarted,
    clock: systemClock,
    random: secureRandom,
    limits: pageLimits,
    startNode: (extension) => start({ ...composed, host: { extension, startSignal: signal } }),
  });
  if (options.storage === undefined) database.node.monitor.dataDirectory = resolve(data);
  await markDatabaseIn(resolve(data));
  rmSync(restored, { force: true });
  return database;
}

/** Other libraries take the path of the database file in this place. */
function checkIsNoFile(data: string): void {
  if (!existsSync(data) || statSync(data).isDirectory()) return;
  throw new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `the option data must name a directory, but ${data} is a file`,
    hint: "to begin with a SQLite file, pass it as the option from, and a directory as data",
    details: { option: "data" },
  });
}

/** Names an export of worker-stores.ts, so that the worker thread can import and call it. */
function inWorker(name: "files" | "storesWithDatabase", options: unknown): AdapterModule {
  // The URL of this file is missing in a CommonJS bundle.
  const meta: { readonly url?: string } = import.meta;
  const url = meta.url ?? "";
  const module = url.replace(/\/open-database\.([jt]s)(\?.*)?$/, "/start/worker-stores.$1");
  if (module !== url && existsSync(new URL(module))) return { module, export: name, options };
  throw new QuorateError({
    code: "QUORATE_WORKER_MISSING",
    message: "the files of the worker thread are missing, probably because of a bundler",
    hint: "keep the package external, as with --external:@quorate/sqlite of esbuild",
  });
}
