// Hrana over HTTP, the protocol of libsql, as routes for `serve`. With it, other processes and
// languages use the database through their own libsql clients.
//
//   pipeline-route.ts   rights, limits and errors of one HTTP request
//   batons.ts           streams between their requests
//   stream.ts           runs requests in a session; see also batch.ts and describe.ts
//   requests.ts, responses.ts   the JSON; room-for-rows.ts limits its size

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { operation, requireRole } from "@quorate/server/http";
import type { State } from "@quorate/state";
import { Hono } from "hono";
import { type Database, databaseSchema } from "../database.ts";
import { PipelineRoute } from "./pipeline-route.ts";

export type HranaOptions = {
  /** The limit for the body of a request, in bytes. Default 1 MiB. */
  readonly maxBodyBytes?: number | undefined;
};

const optionsSchema = schema.exactObject<HranaOptions>({
  maxBodyBytes: schema.optional(schema.wholeNumber({ from: 1 })),
});

/**
 * Returns the routes `GET /v2` and `POST /v2/pipeline` for the option `routes` of `serve`. The role
 * `read` can only read. The option `authorize` decides about a `query` and a `call` with the path
 * `sql`: the first permits reading, and both together permit writing.
 *
 * @example
 * await serve(db, { http: 8080, access, routes: hrana(db) });
 */
export function hrana<S extends State>(db: Database<S>, options: HranaOptions = {}): Hono {
  checkArgument(databaseSchema, "db", db);
  checkArgument(optionsSchema, "options", options);
  const pipeline = new PipelineRoute(db.driver, options.maxBodyBytes ?? 1024 * 1024);
  const app = new Hono();
  const supported = operation({ summary: "Check for Hrana 2", responses: { 200: null } });
  app.get("/v2", supported, (c) => c.body(null, 200));
  // There is no `GET /v3`, after which clients would also expect the cursors of that version.
  for (const version of [2, 3]) {
    app.post(
      `/v${version}/pipeline`,
      requireRole("read"),
      operation({
        summary: `Run SQL with Hrana ${version}`,
        body: "application/json",
        responses: { 200: "application/json" },
      }),
      (c) => pipeline.handle(c),
    );
  }
  return app;
}
