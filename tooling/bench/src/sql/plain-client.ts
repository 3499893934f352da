// A SQL client that uses `node:sqlite` without replication, and fsyncs every commit.
import { DatabaseSync, type StatementSync } from "node:sqlite";
import type { SqlClient, Statement } from "./shop.ts";

export function openPlain(path: string): SqlClient {
  const database = new DatabaseSync(path);
  // Use the same cache size as a Quorate node.
  database.exec("pragma journal_mode = wal; pragma synchronous = full; pragma cache_size = -16384");
  const prepared = new Map<string, StatementSync>();

  function run({ sql, values = [] }: Statement) {
    const statement = prepared.get(sql) ?? database.prepare(sql);
    prepared.set(sql, statement);
    return statement.all(...values);
  }

  // All callers share one connection, so a transaction must run to completion without yielding.
  async function batch(statements: readonly Statement[]): Promise<void> {
    run({ sql: "begin immediate" });
    for (const statement of statements) run(statement);
    run({ sql: "commit" });
  }

  const query = async (statement: Statement) => run(statement);
  const status = async () => ({ isLeader: true, term: 0 });
  return { dialect: "sqlite", query, staleQuery: query, transaction: batch, batch, status };
}
