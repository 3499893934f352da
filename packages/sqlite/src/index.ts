// SQLite embedded in your process and replicated across three servers. Start with `openDatabase`.
//
//   open-database.ts, database.ts   the public API
//   queries.ts, fragments.ts        tagged templates that run and compose statements
//   retry-if-lost.ts                decides whether to retry a transaction
//   start/         starts a node, and creates or imports the database
//   calls/         the client side: statement routing and open transactions
//   libsql/, hrana/   entry points for existing tools, in-process and over HTTP
//   sessions/      emulates the connection those tools expect: ordering, pragmas, transactions
//   engine/        the leader's write lock, the writer and the reader (start with sql-engine.ts)
//   sql/           a single SQLite connection, and the rules for rejecting statements
//   replication/   converts changed pages to log entries and back
//   watches/       reruns a query when a commit changes the pages it reads
//   repair/        detects corrupted pages and fetches them from other nodes
//   space/         rejects work that won't fit on disk, and reports full disks
//   killable/      runs reads in a child process so that they can be interrupted
//   inspection/    runs SQL from the dashboard in one of those child processes
//   lending/       lets a better-sqlite3 application read the committed version directly
//   wal/           the files that the engine shares with SQLite
//   store/         checkpoints and transfers the database file on the worker thread
//   offline/       verifies and exports a database without a running node, for the CLI
//   pages/         formats shared by the engine and the store

export type { MigrateOptions } from "./calls/steps.ts";
export { QuorateError } from "@quorate/contracts";
export type {
  BackupOptions,
  BatchStatement,
  Database,
  Transaction,
  TransactionOptions,
} from "./database.ts";
export { sql, type SqlFragment, type SqlPart, type SqlTag } from "./fragments.ts";
export { traceWith, type WatchOptions } from "@quorate/state";
export { openDatabase } from "./open-database.ts";
export type { DatabaseOptions } from "./options.ts";
export type { Executed, Queries } from "./queries.ts";
export { retryIfLost, type RetryOptions } from "./retry-if-lost.ts";
export type { SqlArguments, SqlInput, SqlRow, SqlValue } from "./values.ts";
