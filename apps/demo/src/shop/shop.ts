// A small shop that runs on three servers, using in-process SQLite, Drizzle for queries and Hono
// for HTTP. Every node runs the same code. Start reading here.

import { type Database, type DatabaseOptions, openDatabase } from "@quorate/sqlite";
import { libsql } from "@quorate/sqlite/libsql";
import { drizzle } from "drizzle-orm/libsql";
import type { Hono } from "hono";
import { routes } from "./routes.ts";
import { migrations } from "./schema.ts";

/**
 * Resolves once this node has caught up with the cluster. The caller is responsible for closing
 * `db`.
 */
export async function openShop(options: DatabaseOptions): Promise<{ db: Database; app: Hono }> {
  const db = await openDatabase(options);
  // Every node calls this on every startup, possibly concurrently, but each migration only runs
  // once.
  await db.migrate(migrations);

  const app = routes(drizzle({ client: libsql(db) }));
  app.get("/v1/status", (c) => c.json(db.node.raft.currentStatus()));
  return { db, app };
}
