// Implements Hrana over HTTP, the libsql protocol, as routes for `serve`. This lets applications in
// other processes and languages access the database with a standard libsql client.
//
//   stream-routes.ts    permissions, limits and errors for each HTTP request
//   batons.ts           keeps streams between requests; see also portable-batons.ts
//   stream.ts           runs requests in a session; see also batch.ts, cursor.ts and describe.ts
//   reach.ts            rejects pragmas and transactions that would end with their stream
//   requests.ts, responses.ts   JSON encoding; size-budget.ts limits the response size

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { Hono, operation, requireRole } from "@quorate/server/http";
import type { State } from "@quorate/state";
import { type Database, databaseSchema } from "../database.ts";
import { cursor, pipeline, StreamRoutes } from "./stream-routes.ts";

export type HranaOptions = {
  /** The maximum request body size in bytes. Defaults to 1 MiB. */
  readonly maxBodyBytes?: number | undefined;
};

const optionsSchema = schema.exactObject<HranaOptions>({
  maxBodyBytes: schema.optional(schema.wholeNumber({ from: 1 })),
});

/**
 * Returns routes that serve the JSON variants of Hrana 2 and 3 under `/v2` and `/v3`. Pass them as
 * the `routes` option of `serve`.
 *
 * Callers with the `read` role can only read. If you set the `authorize` option, it's asked about a
 * `query` and a `call` with the path `sql`. Allowing the `query` grants read access, and allowing
 * both grants write access.
 *
 * @example
 * await serve(db, { http: 8080, access, routes: hrana(db) });
 */
export function hrana<S extends State>(db: Database<S>, options: HranaOptions = {}): Hono {
  checkArgument(databaseSchema, "db", db);
  checkArgument(optionsSchema, "options", options);
  const streams = new StreamRoutes(db.router, options.maxBodyBytes ?? 1024 * 1024);
  const app = new Hono();
  const body = "application/json";
  for (const version of [2, 3]) {
    app.get(
      `/v${version}`,
      operation({ summary: `Check for Hrana ${version} support`, responses: { 200: null } }),
      (c) => c.body(null, 200),
    );
    app.post(
      `/v${version}/pipeline`,
      requireRole("read"),
      operation({
        summary: `Run SQL with Hrana ${version}`,
        body,
        responses: { 200: pipeline.contentType },
      }),
      (c) => streams.handle(c, pipeline),
    );
  }
  app.post(
    "/v3/cursor",
    requireRole("read"),
    operation({
      summary: "Run a Hrana 3 batch and return one line per row",
      body,
      responses: { 200: cursor.contentType },
    }),
    (c) => streams.handle(c, cursor),
  );
  return app;
}
