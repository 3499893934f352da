// A small shop on three machines: SQLite in the process, Drizzle for the queries, Hono for HTTP.
// Every node runs this same code. Begin to read here.

import { type Database, type DatabaseOptions, openDatabase } from "@quorate/sqlite";
import { libsql } from "@quorate/sqlite/libsql";
import { drizzle } from "drizzle-orm/libsql";
import type { Hono } from "hono";
import { routes } from "./routes.ts";
import { migrations } from "./schema.ts";

/** Resolves when this node has caught up with its cluster. The caller closes `db`. */
export async function openShop(options: DatabaseOptions): Promise<{ db: Database; app: Hono }> {
  const db = await openDatabase(options);
  // All nodes call this at every start, even at the same moment. Each step runs once.
  await db.migrate(migrations);

  const app = routes(drizzle({ client: libsql(db) }));
  app.get("/v1/status", (c) => c.json(db.node.raft.currentStatus()));
  return { db, app };
}
