// The *driver* implements the API of better-sqlite3 (the *original*) on top of a replicated
// database, so that existing applications run unmodified. Start with these design rules, then read
// register.ts to follow the path from startup to the first query.
//
// 1. If environment variables such as `QUORATE_DATABASE` are set, the process has a single
//    *configured* node. It runs until the process exits, because an idle process still has to vote.
//    Otherwise each file gets its own node, which stops when its last connection closes. (nodes.ts)
// 2. The API is synchronous, so the node runs on its own thread. Each call sends a request over a
//    message channel (the *link*) and blocks until the response arrives. (api/, link/,
//    node-thread/)
// 3. Most reads skip that round trip. The node grants a *loan*, which is permission to read one
//    committed version of its files directly until the node revokes it. By default, the first
//    read in each event loop callback is confirmed with the leader, and the rest rely on that
//    confirmation while the node holds a lease. (local-reads.ts, current-callback.ts)
// 4. A blocked thread can't receive events, so it would wait forever if the node crashed. A third
//    thread, the *supervisor*, therefore starts the node thread and reports when it exits.
//    (supervisor/)
// 5. There's only one node per data directory. The supervisor that locks the directory is the
//    *host* and runs the node. Supervisors in other processes and threads are *guests*, which relay
//    their links over a socket. When the host exits, a guest replaces it in a *takeover*.
// 6. The application's database file is imported once and then replaced by a short text file (the
//    *marker*), so that other tools can't use stale data. The *manifest* in the data directory
//    records the file's path. (file/)
// 7. A cluster's nodes must set `QUORATE_STANDBY`. If it's `true`, the application only runs on one
//    node at a time. (node-thread/standby.ts) If it hangs, its supervisor kills it. (hangs/)

import { createRequire } from "node:module";
import { createConstructor, type DatabaseConstructor } from "./api/constructor.ts";
import type { Database as ReplicatedDatabase } from "./api/database.ts";
import type * as options from "./api/options.ts";
import type * as statements from "./api/statement.ts";
import type * as transactions from "./api/transaction.ts";
import { invalidSetting, SqliteError } from "./errors.ts";
import { startConfiguredNode } from "./nodes.ts";
import { checkRuntime } from "./threads.ts";

checkRuntime();
// Start the node for applications that import this package directly. The preload script
// (register.ts) doesn't load this file.
startConfiguredNode();

/**
 * Opens a connection, and can be called with or without `new`. The first connection blocks until
 * the node has caught up. Throws a `SqliteError` if the node can't start.
 *
 * Databases opened from `:memory:`, a `Buffer`, or a file other than `QUORATE_DATABASE` aren't
 * replicated, and require the better-sqlite3 package to be installed.
 *
 * @category Start here
 * @example
 * const db = new Database("shop.db");
 * db.prepare("insert into orders (item) values (?)").run("tea");
 */
const Database: DatabaseConstructor = createConstructor(loadOriginal);
/** @hidden */
type Database = ReplicatedDatabase;

function loadOriginal(): DatabaseConstructor {
  try {
    const original: DatabaseConstructor = createRequire(import.meta.url)("better-sqlite3");
    // If better-sqlite3 is aliased to this package, `require` returns our own constructor.
    if (original !== Database) return original;
  } catch (error) {
    if (Object(error).code !== "MODULE_NOT_FOUND") throw error;
  }
  throw invalidSetting(
    'unreplicated databases such as ":memory:" require the original better-sqlite3 package',
    "run `npm install better-sqlite3@latest`",
  );
}

/**
 * Mirrors the namespace in `@types/better-sqlite3`, so that existing type annotations still work.
 *
 * @hidden
 */
// oxlint-disable-next-line typescript/no-namespace
declare namespace Database {
  export type Database = ReplicatedDatabase;
  export type Options = options.Options;
  export type PragmaOptions = options.PragmaOptions;
  export type RegistrationOptions = options.RegistrationOptions;
  export type AggregateOptions<Total = unknown> = options.AggregateOptions<Total>;
  export type SerializeOptions = options.SerializeOptions;
  export type BackupOptions = options.BackupOptions;
  export type BackupMetadata = options.BackupMetadata;
  export type RunResult = statements.RunResult;
  export type ColumnDefinition = statements.ColumnDefinition;
  export type SqliteError = InstanceType<DatabaseConstructor["SqliteError"]>;
  export type Statement<Values = unknown[], Row = unknown> = statements.Statement<Values, Row>;
  export type Transaction<Body extends transactions.Body = transactions.Body> =
    transactions.Transaction<Body>;
}

// The "module.exports" export makes `require` return the constructor itself.
// oxlint-disable-next-line import/no-default-export
export { Database as default, Database as "module.exports", SqliteError };
export type { ReplicatedDatabase as Database };
export type * from "./api/options.ts";
export type { ColumnDefinition, RunResult, Statement } from "./api/statement.ts";
export type { Transaction } from "./api/transaction.ts";
