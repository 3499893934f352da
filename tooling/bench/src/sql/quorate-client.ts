// A node of a replicated database in the application's process, with files and TCP.
import { openDatabase, type Transaction } from "@quorate/sqlite";
import type { SqlClient, Statement } from "./shop.ts";

export async function openQuorate(
  id: string,
  members: Readonly<Record<string, string>>,
): Promise<SqlClient> {
  const db = await openDatabase({ id, members, data: id, timeoutMs: 240_000 });
  await db.ready();

  function transaction(statements: readonly Statement[]): Promise<void> {
    const run = async (tx: Transaction) => {
      for (const { sql, values } of statements) await tx.execute(sql, values);
    };
    // An election on a busy machine must cost time, but not end the benchmark.
    return db.transaction(run, { retries: 100 });
  }

  return {
    dialect: "sqlite",
    query: async ({ sql, values }) => (await db.execute(sql, values)).rows,
    staleQuery: async ({ sql, values }) => (await db.stale.execute(sql, values)).rows,
    transaction,
    batch: (statements) => db.batch(() => statements),
    takeSnapshot: () => db.node.takeSnapshot(),
    async status() {
      const { role, term } = db.node.raft.currentStatus();
      return { isLeader: role === "leader", term };
    },
  };
}
