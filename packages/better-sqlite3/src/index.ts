// The interface of better-sqlite3 on a replicated database. The node runs in another thread, and
// each call blocks until that thread responds. Only queries and `prepare` need no such hop.
//
//   register.ts, hooks.ts, constructor.ts       the preload, and the choice of the original
//   nodes.ts, variables.ts, unreplicated.ts     which file is replicated, and when its node runs
//   database.ts, statement.ts, transaction.ts   the interface for applications
//   parameters.ts, rows.ts, functions.ts        values, by the rules of better-sqlite3
//   local-reads.ts                              the calls without a hop
//   connection.ts, link/, protocol.ts           the blocking calls
//   supervisor/                                 runs the node, or reaches it in another process
//   thread/                                     the node's thread
//   file/                                       what lies under the name of the program's file

import { createRequire } from "node:module";
import { createConstructor, type DatabaseConstructor } from "./api/constructor.ts";
import type { Database as Connection } from "./api/database.ts";
import type * as options from "./api/options.ts";
import type * as statements from "./api/statement.ts";
import type * as transactions from "./api/transaction.ts";
import { invalidSetting, SqliteError } from "./errors.ts";
import { startConfiguredNode } from "./nodes.ts";

startConfiguredNode();

/**
 * Opens a connection, with or without `new`. The first one blocks until its node has caught up.
 * Throws a `SqliteError` if the node cannot start.
 *
 * `:memory:`, a `Buffer`, and any file beside that of `QUORATE_DATABASE` are not replicated. They
 * need the package better-sqlite3.
 *
 * @example
 * const db = new Database("shop.db");
 * db.prepare("insert into orders (item) values (?)").run("tea");
 */
const Database: DatabaseConstructor = createConstructor(loadOriginal);
type Database = Connection;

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
  export type Database = Connection;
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
export type { Connection as Database };
export type * from "./api/options.ts";
export type { ColumnDefinition, RunResult, Statement } from "./api/statement.ts";
export type { Transaction } from "./api/transaction.ts";
