// A SQL client that embeds a replicated database node in the application's process, using file
// storage and TCP.
import { openDatabase, type Transaction } from "@quorate/sqlite";
import type { ReadOptions, SqlClient, Statement } from "./shop.ts";

export async function openQuorate(
  id: string,
  members: Readonly<Record<string, string>>,
  reads: ReadOptions,
): Promise<SqlClient> {
  const db = await openDatabase({ id, members, data: id, ...reads, timeoutMs: 240_000 });
  await db.ready();

  function transaction(statements: readonly Statement[]): Promise<void> {
    const run = async (tx: Transaction) => {
      for (const { sql, values } of statements) await tx.execute(sql, values);
    };
    // Retry generously, so that an election on a busy host slows the benchmark down instead of
    // aborting it.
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
