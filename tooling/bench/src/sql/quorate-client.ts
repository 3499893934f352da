// A node of a replicated database in the application's process, with files and TCP.
import { openDatabase, QuorateError } from "@quorate/sqlite";
import type { SqlClient, Statement } from "./shop.ts";

export async function openQuorate(
  id: string,
  members: Readonly<Record<string, string>>,
): Promise<SqlClient> {
  const db = await openDatabase({ id, members, data: id, timeoutMs: 240_000 });
  await db.ready();

  async function transaction(statements: readonly Statement[]): Promise<void> {
    try {
      await db.transaction(async (tx) => {
        for (const { sql, values } of statements) await tx.execute(sql, values);
      });
    } catch (error) {
      // An election on a busy machine must cost time, but not end the benchmark.
      const isLost = error instanceof QuorateError && error.code === "QUORATE_TRANSACTION_LOST";
      if (!isLost) throw error;
      await transaction(statements);
    }
  }

  return {
    dialect: "sqlite",
    query: async ({ sql, values }) => (await db.execute(sql, values)).rows,
    staleQuery: async ({ sql, values }) => (await db.stale.execute(sql, values)).rows,
    transaction,
    batch: (statements) => db.batch(() => statements),
    async status() {
      const { role, term } = db.node.raft.currentStatus();
      return { isLeader: role === "leader", term };
    },
  };
}
