// The interface of better-sqlite3 on a replicated database. The node runs in another thread, and
// each call blocks until that thread responds.
//
//   database.ts, statement.ts, transaction.ts   the interface for applications
//   options.ts                                  the types of its options
//   parameters.ts, rows.ts, functions.ts        values, by the rules of better-sqlite3
//   connection.ts, channel.ts, protocol.ts      the blocking calls
//   thread/                                     the node's thread. See main.ts first.

import { Database as Connection } from "./database.ts";
import { SqliteError } from "./errors.ts";
import type * as options from "./options.ts";
import type * as statements from "./statement.ts";
import type * as transactions from "./transaction.ts";

type Opening = [filename?: string | Buffer, options?: options.Options];

type DatabaseConstructor = {
  new (...opening: Opening): Connection;
  (...opening: Opening): Connection;
  readonly prototype: Connection;
  readonly SqliteError: typeof SqliteError;
};

/**
 * Opens a connection, with or without `new`. The first connection to a file starts its node, and
 * blocks until that node has caught up. Throws a `SqliteError` if the node cannot start.
 *
 * @example
 * const db = new Database("shop.db");
 * db.prepare("insert into orders (item) values (?)").run("tea");
 */
const Database = new Proxy(Connection, {
  apply: (_class, _this, opening: Opening) => new Connection(...opening),
}) as DatabaseConstructor;
type Database = Connection;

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
export type {
  AggregateOptions,
  BackupMetadata,
  BackupOptions,
  Options,
  PragmaOptions,
  RegistrationOptions,
  SerializeOptions,
} from "./options.ts";
export type { ColumnDefinition, RunResult, Statement } from "./statement.ts";
export type { Transaction } from "./transaction.ts";
