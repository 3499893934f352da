// A SQL client that uses a connection pool to the PostgreSQL primary. Each statement is prepared
// once per connection.
import assert from "node:assert";
import { Pool, type PoolClient } from "pg";
import type { Row, SqlClient, Statement } from "./shop.ts";

/**
 * One connection per caller in the largest workload, so that callers never have to wait for the
 * pool.
 */
const CONNECTIONS = 16;
const prepared = new Map<string, { readonly name: string; readonly text: string }>();

export function openPostgres(url: string): SqlClient {
  const pool = new Pool({ connectionString: url, max: CONNECTIONS, idleTimeoutMillis: 0 });
  const query = (statement: Statement) => run(pool, statement);
  return {
    dialect: "postgres",
    query,
    // Stale reads go to the primary too, since reading from a standby would cost the same round
    // trip.
    staleQuery: query,
    async transaction(statements) {
      const connection = await pool.connect();
      try {
        await run(connection, { sql: "begin" });
        for (const statement of statements) await run(connection, statement);
        await run(connection, { sql: "commit" });
      } finally {
        connection.release();
      }
    },
    batch: (statements) => query(combine(statements)),
    async status() {
      const sql = "select pid from pg_stat_replication where sync_state = 'quorum'";
      const standbys = await query({ sql });
      assert(
        standbys.length === 2,
        `only ${standbys.length} of 2 standbys are replicating synchronously`,
      );
      // Every application is the same distance from the primary, so any of them can stand in for
      // the leader.
      return { isLeader: true, term: 0 };
    },
  };
}

async function run(connection: Pool | PoolClient, { sql, values = [] }: Statement) {
  let statement = prepared.get(sql);
  if (statement === undefined) {
    let position = 0;
    statement = { name: `s${prepared.size}`, text: sql.replaceAll("?", () => `$${++position}`) };
    prepared.set(sql, statement);
  }
  const { rows } = await connection.query<Row>({ ...statement, values: [...values] });
  return rows;
}

/**
 * Combines a transfer's writes into a single statement that PostgreSQL can prepare. The first write
 * returns the new balance, so the separate `select` isn't needed.
 */
function combine(transfer: readonly Statement[]): Statement {
  const writes = transfer.filter(({ sql }) => !sql.startsWith("select"));
  const steps = writes.map(({ sql }, at) =>
    at === 0 ? `account as (${sql} returning balance)` : `step${at} as (${sql})`,
  );
  return {
    sql: `with ${steps.join(", ")} select balance from account`,
    values: writes.flatMap(({ values = [] }) => values),
  };
}
