// A SQL client that accesses a replicated database through the better-sqlite3 API. Every call is
// synchronous, and each statement is only prepared once.
import { writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Statement as Prepared } from "@quorate/better-sqlite3";
import { requestSnapshot } from "../systems/snapshots.ts";
import type { ReadOptions, Row, SqlClient, Statement } from "./shop.ts";

export interface DriverNode {
  readonly id: string;
  readonly members: Readonly<Record<string, string>>;
  /** The node runs in another thread, so the only way to find out its role is over HTTP. */
  readonly adminPort: number;
}

export async function openDriver(
  { id, members, adminPort }: DriverNode,
  reads: ReadOptions,
): Promise<SqlClient> {
  const optionsFile = resolve(`${id}.mjs`);
  const options = { id, members, admin: adminPort, ...reads, timeoutMs: 240_000 };
  writeFileSync(optionsFile, `export default ${JSON.stringify(options)};`);
  // Set these before the import, because the driver reads its environment variables at load time.
  process.env["QUORATE_OPTIONS_FILE"] = optionsFile;
  process.env["QUORATE_STANDBY"] = "false";
  const { default: Database } = await import("@quorate/better-sqlite3");
  const db = new Database(`${id}.db`);
  const prepared = new Map<string, Prepared<unknown[], Row>>();

  function run({ sql, values = [] }: Statement): readonly Row[] {
    const statement = prepared.get(sql) ?? db.prepare<unknown[], Row>(sql);
    prepared.set(sql, statement);
    if (statement.reader) return statement.all(...values);
    statement.run(...values);
    return [];
  }

  async function status() {
    const response = await fetch(`http://127.0.0.1:${adminPort}/v1/status`);
    // The cast is safe because these fields are part of the public HTTP API.
    const { role, term } = (await response.json()) as { role: string; term: number };
    return { isLeader: role === "leader", term };
  }

  const runAll = db.transaction((statements: readonly Statement[]) => statements.forEach(run));
  const batch = async (statements: readonly Statement[]) => runAll.immediate(statements);
  const query = async (statement: Statement) => run(statement);
  return {
    dialect: "sqlite",
    query,
    staleQuery: query,
    transaction: batch,
    batch,
    takeSnapshot: () => requestSnapshot(adminPort),
    status,
  };
}
