// A pool of connections to PostgreSQL's primary. Each connection prepares each statement once.
import assert from "node:assert";
import { Pool, type PoolClient } from "pg";
import type { Row, SqlClient, Statement } from "./shop.ts";

/** One for each caller of the largest load, so that no caller waits for a connection. */
const CONNECTIONS = 16;
const prepared = new Map<string, { readonly name: string; readonly text: string }>();

export function openPostgres(url: string): SqlClient {
  const pool = new Pool({ connectionString: url, max: CONNECTIONS, idleTimeoutMillis: 0 });
  const query = (statement: Statement) => run(pool, statement);
  return {
    dialect: "postgres",
    query,
    // A read at a standby would cost the same round trip.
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
      assert(standbys.length === 2, `${standbys.length} of 2 standbys are synchronous`);
      // All applications are equally far from the primary, so each can stand for the leader.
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
 * Combines the writes of a transfer into one statement, which PostgreSQL can prepare. The first
 * write returns the new balance, so PostgreSQL is spared the `select`.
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
