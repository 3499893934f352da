// Your SQLite, in your process, on three machines. Begin with `openDatabase`.
//
//   open-database.ts, database.ts   the interface for applications
//   queries.ts, fragments.ts        the tags that run and compose statements
//   retry-if-lost.ts                decides whether a transaction runs again
//   start/         starts a node, and creates or imports the database
//   calls/         the caller's side: where a statement runs, and open transactions
//   libsql/, hrana/   the entry points for existing tools: in this process, and over HTTP
//   sessions/      the connection that those tools expect: order, pragmas, BEGIN and COMMIT
//   engine/        the leader's write lock, the writer and the reader. See sql-engine.ts first.
//   sql/           one connection of SQLite, and the statements that it rejects
//   replication/   from changed pages to the log, and back
//   watches/       runs a query again when a commit changes the pages that it reads
//   repair/        finds corrupted pages, and fetches them from other nodes
//   space/         rejects work that does not fit the disks, and reports a full disk
//   killable/      runs a read in another process, so that it can be ended
//   inspection/    the SQL of the cluster page, which runs in such a process
//   lending/       lets a program for better-sqlite3 read the committed version itself
//   wal/           the files that the engine shares with SQLite
//   store/         checkpoints and transfers of the database file, in the worker thread
//   offline/       verifies and exports a database without a node, for the command line
//   pages/         the formats that the engine and the store share

export type { MigrateOptions } from "./calls/steps.ts";
export { QuorateError } from "@quorate/contracts";
export type { BatchStatement, Database, Transaction, TransactionOptions } from "./database.ts";
export { sql, type SqlFragment, type SqlPart, type SqlTag } from "./fragments.ts";
export { traceWith, type WatchOptions } from "@quorate/state";
export { openDatabase } from "./open-database.ts";
export type { DatabaseOptions } from "./options.ts";
export type { Executed, Queries } from "./queries.ts";
export { retryIfLost, type RetryOptions } from "./retry-if-lost.ts";
export type { SqlArguments, SqlInput, SqlRow, SqlValue } from "./values.ts";
