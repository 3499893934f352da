// `node:sqlite` without replication. Each commit is synced.
import { DatabaseSync, type StatementSync } from "node:sqlite";
import type { SqlClient, Statement } from "./shop.ts";

export function openPlain(path: string): SqlClient {
  const database = new DatabaseSync(path);
  // The cache has the size that a node of Quorate uses.
  database.exec("pragma journal_mode = wal; pragma synchronous = full; pragma cache_size = -16384");
  const prepared = new Map<string, StatementSync>();

  function run({ sql, values = [] }: Statement) {
    const statement = prepared.get(sql) ?? database.prepare(sql);
    prepared.set(sql, statement);
    return statement.all(...values);
  }

  // All callers share the connection, so a transaction must not yield to another caller.
  async function batch(statements: readonly Statement[]): Promise<void> {
    run({ sql: "begin immediate" });
    for (const statement of statements) run(statement);
    run({ sql: "commit" });
  }

  const query = async (statement: Statement) => run(statement);
  const status = async () => ({ isLeader: true, term: 0 });
  return { dialect: "sqlite", query, staleQuery: query, transaction: batch, batch, status };
}
