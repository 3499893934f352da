// Hrana over HTTP, the protocol of libsql, as routes for `serve`. With it, other processes and
// languages use the database through their own libsql clients.
//
//   stream-routes.ts    rights, limits and errors of one HTTP request
//   batons.ts           streams between their requests; see also portable-batons.ts
//   stream.ts           runs requests in a session; see also batch.ts, cursor.ts and describe.ts
//   reach.ts            pragmas and transactions that would end with their stream
//   requests.ts, responses.ts   the JSON; room-for-rows.ts limits its size

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { Hono, operation, requireRole } from "@quorate/server/http";
import type { State } from "@quorate/state";
import { type Database, databaseSchema } from "../database.ts";
import { cursor, pipeline, StreamRoutes } from "./stream-routes.ts";

export type HranaOptions = {
  /** The limit for the body of a request, in bytes. Default 1 MiB. */
  readonly maxBodyBytes?: number | undefined;
};

const optionsSchema = schema.exactObject<HranaOptions>({
  maxBodyBytes: schema.optional(schema.wholeNumber({ from: 1 })),
});

/**
 * Returns the routes of Hrana 2 and 3 in JSON, under `/v2` and `/v3`, for the option `routes` of
 * `serve`. The role `read` can only read. The option `authorize` decides about a `query` and a
 * `call` with the path `sql`: the first permits reading, and both together permit writing.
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
      operation({ summary: `Check for Hrana ${version}`, responses: { 200: null } }),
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
      summary: "Run a batch with Hrana 3, and get a line for each row",
      body,
      responses: { 200: cursor.contentType },
    }),
    (c) => streams.handle(c, cursor),
  );
  return app;
}
