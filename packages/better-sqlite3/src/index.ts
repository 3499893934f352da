// The *driver*: the interface of better-sqlite3 (the *original*) on a replicated database, for an
// unchanged *program*. Read these rules, and then register.ts for the path to the first query.
//
// 1. With variables such as `QUORATE_DATABASE`, a process has one *configured* node. It runs until
//    the exit, because an idle process must still vote. Without them, each file has a node that
//    stops with its last connection. (nodes.ts)
// 2. The interface is synchronous, so the node has its own thread. A call sends a request over a
//    message channel, the *link*, and blocks until the response. (api/, link/, node-thread/)
// 3. Most reads need no request. The node grants a *loan*: the right to read one committed version
//    of its files directly, until the node revokes that right. (local-reads.ts)
// 4. A blocked thread receives no events, and would wait for a crashed node for ever. So a third
//    thread, the *supervisor*, starts the node's thread and reports its end. (supervisor/)
// 5. A data directory has one node. The supervisor that locks the directory runs it, as the *host*.
//    Those of other processes and threads are *guests*, and relay their links over a socket. When
//    the host ends, a guest becomes the host: a *takeover*.
// 6. The program's file is imported once. A short text, the *marker*, then replaces it, so that no
//    tool uses outdated data. The *manifest* in the data directory names that file. (file/)
// 7. With `QUORATE_STANDBY`, the program runs on only one node. (node-thread/standby.ts)

import { createRequire } from "node:module";
import { createConstructor, type DatabaseConstructor } from "./api/constructor.ts";
import type { Database as ReplicatedDatabase } from "./api/database.ts";
import type * as options from "./api/options.ts";
import type * as statements from "./api/statement.ts";
import type * as transactions from "./api/transaction.ts";
import { invalidSetting, SqliteError } from "./errors.ts";
import { startConfiguredNode } from "./nodes.ts";

// For a program that imports this package by its name. The preload does not load this file.
startConfiguredNode();

/**
 * Opens a connection, with or without `new`. The first one blocks until its node has caught up.
 * Throws a `SqliteError` if the node cannot start.
 *
 * `:memory:`, a `Buffer`, and any file other than that of `QUORATE_DATABASE` are not replicated. They
 * need the package better-sqlite3.
 *
 * @example
 * const db = new Database("shop.db");
 * db.prepare("insert into orders (item) values (?)").run("tea");
 */
const Database: DatabaseConstructor = createConstructor(loadOriginal);
type Database = ReplicatedDatabase;

function loadOriginal(): DatabaseConstructor {
  try {
    const original: DatabaseConstructor = createRequire(import.meta.url)("better-sqlite3");
    // An alias may lead back to this package.
    if (original !== Database) return original;
  } catch (error) {
    if (Object(error).code !== "MODULE_NOT_FOUND") throw error;
  }
  throw invalidSetting(
    "a database that is not replicated, such as :memory:, needs the original driver",
    "run npm install better-sqlite3@latest",
  );
}

/** Programs name the types in this way, because `@types/better-sqlite3` does. */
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

// With the name "module.exports", `require` returns the constructor itself.
// oxlint-disable-next-line import/no-default-export
export { Database as default, Database as "module.exports", SqliteError };
export type { ReplicatedDatabase as Database };
export type * from "./api/options.ts";
export type { ColumnDefinition, RunResult, Statement } from "./api/statement.ts";
export type { Transaction } from "./api/transaction.ts";
