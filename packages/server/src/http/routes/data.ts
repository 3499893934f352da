// Routes for browsing data in the dashboard: one lists the data that the client may see, and the
// other runs read-only SQL. The dashboard fetches rows, locks and jobs with ordinary queries
// through `/v1/read`.

import { codeOf } from "@quorate/contracts";
import { Hono } from "hono";
import * as v from "valibot";
import type { Caller } from "../../access/access-control.ts";
import { tableActions } from "../../access/authorization.ts";
import { roles } from "../../access/rules.ts";
import { scopeOf } from "../context.ts";
import { builtIn } from "../middleware/roles.ts";
import { validateJson } from "../requests/validators.ts";
import { notFound } from "../responses/problem.ts";
import { whole } from "../responses/schemas.ts";
import { sendJson } from "../responses/success.ts";
import type { Service } from "../service.ts";

const MAX_SQL_LENGTH = 10_000;

const contentsSchema = v.object({
  role: v.picklist(roles),
  tables: v.array(v.string()),
  hiddenTables: whole,
  locks: v.optional(v.string()),
  hasDatabase: v.boolean(),
});
const inspectionSchema = v.object({
  columns: v.array(v.string()),
  rows: v.array(v.array(v.nullable(v.string()))),
  hasMore: v.boolean(),
});
const sql = v.pipe(
  v.string("must be a string"),
  v.maxLength(MAX_SQL_LENGTH, `must be at most ${MAX_SQL_LENGTH} characters long`),
);

export function dataRoutes({ node: { machine } }: Service): Hono {
  const { database, nameOfLocks } = machine;
  const tables = Array.from(machine.tables.storedNames.keys());
  const app = new Hono();

  app.get(
    "/v1/data",
    builtIn("monitor", "List the data that this client can view in the dashboard", contentsSchema),
    async (c) => {
      const { caller } = scopeOf(c);
      const allowed = await Promise.all(tables.map((name) => mayRead(name, caller)));
      const visible = tables.filter((_name, position) => allowed[position]);
      const contents: v.InferOutput<typeof contentsSchema> = {
        role: roles.findLast((role) => caller.hasRole(role)) ?? "monitor",
        tables: visible,
        hiddenTables: tables.length - visible.length,
        locks: caller.hasRole("read") ? nameOfLocks : undefined,
        hasDatabase: database !== undefined,
      };
      return sendJson(c, contents);
    },
  );

  app.post(
    "/v1/data/sql",
    builtIn(
      "admin",
      "Run a read-only statement against this node's copy of the SQLite database",
      inspectionSchema,
    ),
    validateJson({ sql }),
    async (c) => {
      if (database?.inspect === undefined) {
        const hint = "send SQL to a node that was started with `openDatabase` from @quorate/sqlite";
        throw notFound("this node doesn't have a SQLite database", hint);
      }
      // Ask for the same permission as Hrana does, so that one authorization rule covers both.
      const reading = { type: "query", path: "sql", input: undefined } as const;
      await scopeOf(c).caller.permissions?.require([reading]);
      const inspection = await database.inspect(c.req.valid("json").sql);
      return sendJson(c, inspection);
    },
  );

  return app;
}

async function mayRead(table: string, caller: Caller): Promise<boolean> {
  try {
    caller.requireTable(table);
    await caller.permissions?.require(tableActions(table));
    return true;
  } catch (error) {
    const code = codeOf(error);
    if (code === "QUORATE_FORBIDDEN" || code === "QUORATE_UNAUTHENTICATED") return false;
    throw error;
  }
}
