// Routes that expose every command and query as plain JSON, for use by hand or from any programming
// language.

import type { Call } from "@quorate/state";
import { type Context, Hono } from "hono";
import * as v from "valibot";
import { plainJson } from "../../json/json-value.ts";
import { requireRole } from "../middleware/roles.ts";
import { operation } from "../operation.ts";
import { jsonInQuery, readJson } from "../requests/body.ts";
import { nameParam } from "../requests/names.ts";
import { optional } from "../requests/schemas.ts";
import { validateQuery } from "../requests/validators.ts";
import { responseSchema, whole } from "../responses/schemas.ts";
import { respond, callCommand, readQuery, streamWatch } from "../state.ts";

/** `result` is omitted if the command or query returned undefined. */
const resultField = { result: v.optional(v.unknown()) };
const responses = { 200: responseSchema(resultField) };
const inputQuery = { input: optional(v.string(), "The query's input, as JSON.") };

export function callRoutes(): Hono {
  const app = new Hono();

  app.post(
    "/v1/call/:definition/:command",
    operation({
      summary: "Call any command, using the body as its input",
      kind: "write",
      body: "application/json",
      responses,
    }),
    async (c) => {
      const call = { path: callPathOf(c, "command"), input: await readJson(c) };
      return respond(c, resultOf(await callCommand(c, call)));
    },
  );

  app.post(
    "/v1/read/:definition/:query",
    requireRole("read"),
    operation({ summary: "Run any query", kind: "read", body: "application/json", responses }),
    async (c) => {
      const call = { path: callPathOf(c, "query"), input: await readJson(c) };
      return respond(c, resultOf(await readQuery(c, call)));
    },
  );

  app.get(
    "/v1/read/:definition/:query",
    operation({ summary: "Run any query", kind: "read", responses }),
    validateQuery(inputQuery),
    async (c) => respond(c, resultOf(await readQuery(c, queryInUrl(c)))),
  );

  app.get(
    "/v1/watch/:definition/:query",
    operation({
      summary: "Watch any query",
      kind: "watch",
      responses: { 200: v.object({ ...resultField, index: whole }) },
    }),
    validateQuery(inputQuery),
    (c) => streamWatch(c, queryInUrl(c), resultOf),
  );

  return app;
}

function queryInUrl(c: Context): Call {
  return { path: callPathOf(c, "query"), input: jsonInQuery(c, "input") };
}

/** Returns the dotted path of the command or query, such as `counters.add`. */
function callPathOf(c: Context, parameter: "command" | "query"): string {
  return `${nameParam(c, "definition")}.${nameParam(c, parameter)}`;
}

function resultOf(data: unknown): object {
  return { result: plainJson(data) };
}
