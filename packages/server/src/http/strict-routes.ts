// Rejects the inputs that a route does not declare. An ignored input looks like success:
// `PUT …?ifAbsent=true` would replace the value that it was meant to protect.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { type Context, Hono, type MiddlewareHandler } from "hono";
import { scopeOf } from "./context.ts";
import { hasBody, mayHaveBody } from "./requests/body.ts";
import { describeInputs, findPlace } from "./requests/input-places.ts";
import { redirectQuery } from "./requests/parameters.ts";
import { checkQuery } from "./requests/validators.ts";
import { requestError } from "./responses/problem.ts";
import {
  type Declaration,
  declarationOf,
  declaring,
  listRoutes,
  type Routes,
} from "./route-list.ts";

const MAX_NAME_LENGTH = 64;

/**
 * Returns a copy of an app in which each route with an `operation` takes only the parameters and
 * the body that it declares. Other requests get `QUORATE_REQUEST_INVALID`, which names the place
 * where the input belongs.
 */
export function strictRoutes(routes: Routes): Hono {
  checkArgument(schema.port("Hono app", "basePath"), "routes", routes);
  // Unlike a new app, this copy keeps the `onError` of the original.
  const copy = (routes as Hono).basePath("/"); // it works with any type arguments
  copy.routes = routes.routes.map((entry) => ({ ...entry }));
  for (const { method, path, declared } of listRoutes([routes])) {
    const hasOperation = declared.summary !== undefined;
    const entries = copy.routes.filter((entry) => entry.method === method && entry.path === path);
    // The checks follow `requireRole`, so that a forbidden request is still audited.
    const first = entries.find(({ handler }) => declarationOf(handler).role === undefined);
    if (hasOperation && first !== undefined) first.handler = withChecks(first.handler, declared);
  }
  return new Hono().route("/", copy);
}

/** The checks are not a separate middleware, because each layer slows a write down. */
function withChecks(handler: MiddlewareHandler, declared: Declaration): MiddlewareHandler {
  const checkBody = (body: unknown): void => rejectMisplacedFields(body, declared);
  return declaring<MiddlewareHandler>(declarationOf(handler), (c, next) => {
    if (c.req.url.includes("?")) rejectUnknownParameters(c, declared);
    if (declared.body === undefined && mayHaveBody(c)) {
      return rejectBody(c, declared).then(() => handler(c, next));
    }
    scopeOf(c).checkBody = checkBody;
    return handler(c, next);
  });
}

function rejectUnknownParameters(c: Context, declared: Declaration): void {
  const { query = {} } = declared;
  for (const name of Object.keys(c.req.queries())) {
    if (!Object.hasOwn(query, name)) throw unknownInput("parameter", name, declared);
  }
  // Only a follower reads this parameter, so the leader would accept a misspelled value.
  if (query["redirect"] === redirectQuery.redirect) checkQuery(c, redirectQuery);
}

async function rejectBody(c: Context, declared: Declaration): Promise<void> {
  if (!(await hasBody(c))) return;
  const message = `The request has a body. ${describeInputs(declared)}`;
  throw requestError("QUORATE_REQUEST_INVALID", message, { field: "" });
}

/**
 * Rejects a field that belongs in the URL or in a header. The schema of the body rejects all other
 * unknown fields, so that a command reports them in the same way to routes and to clients.
 */
function rejectMisplacedFields(body: unknown, declared: Declaration): void {
  if (typeof declared.body !== "object") return;
  if (typeof body !== "object" || body === null || Array.isArray(body)) return;
  const fields = declared.body;
  const unknown = Object.keys(body).find((name) => !Object.hasOwn(fields, name));
  if (unknown === undefined) return;
  const isMisplaced = findPlace(unknown, { ...declared, body: {} }) !== undefined;
  if (isMisplaced) throw unknownInput("field", unknown, declared);
}

function unknownInput(kind: "parameter" | "field", name: string, declared: Declaration): Error {
  const field = name.slice(0, MAX_NAME_LENGTH);
  const place = findPlace(name, declared);
  const remedy = place === undefined ? describeInputs(declared) : `Use ${place}.`;
  const message = `The ${kind} "${field}" is unknown here. ${remedy}`;
  return requestError("QUORATE_REQUEST_INVALID", message, { field });
}
