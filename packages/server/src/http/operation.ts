// The middleware that describes a route for the OpenAPI document, and that applies the rules which
// all routes of its kind share.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { MiddlewareHandler } from "hono";
import { rejectIfClientLeft } from "./context.ts";
import { conditionalRead, conditionHeaders } from "./requests/conditions.ts";
import { sharedParameters } from "./requests/parameters.ts";
import { checkSchemas } from "./requests/schemas.ts";
import { rejectHeaders } from "./requests/validators.ts";
import { type Declaration, declaring, type Fields, type Responses } from "./route-list.ts";

/** The description of a route. */
export type Operation = {
  readonly summary: string;
  /**
   * Adds the parameters that all routes of this kind have. A `read` also compares `If-Match` and
   * `If-None-Match` with its `ETag`, and a `write` rejects these headers. The handler of a `write`
   * does not run if its client has already left.
   */
  readonly kind?: "read" | "write" | "watch" | "changes";
  /** The handler evaluates `If-Match` and `If-None-Match` itself, with `conditionsOf`. */
  readonly evaluatesConditions?: boolean;
  /**
   * Describes a body that the handler reads without `validateJson`, and does not check it: the
   * media type, or a schema for each field of a JSON object.
   */
  readonly body?: string | Fields;
  /** For the kinds `watch` and `changes`, a schema describes each event. */
  readonly responses: Responses;
};

const operationSchema = schema.exactObject<Operation>({
  summary: schema.text,
  kind: schema.optional(schema.oneOf("read", "write", "watch", "changes")),
  evaluatesConditions: schema.optional(schema.flag),
  body: schema.optional((body, path) =>
    typeof body === "object" ? schema.anyObject(body, path) : schema.text(body, path),
  ),
  responses: schema.anyObject,
});

const conditionNames = ["if-match", "if-none-match"];

/** Returns the middleware that describes its route in `/openapi.json`. */
export function operation(description: Operation): MiddlewareHandler {
  checkArgument(operationSchema, "description", description);
  if (typeof description.body === "object") checkSchemas(description.body);
  const { kind, evaluatesConditions = false, ...described } = description;
  const { query = {}, headers = {} } = kind === undefined ? {} : sharedParameters[kind];
  const hasConditions = evaluatesConditions || kind === "read";
  const declaration: Declaration = {
    ...described,
    query,
    headers: hasConditions ? { ...headers, ...conditionHeaders } : headers,
    sendsEvents: kind === "watch" || kind === "changes",
    isConditionalRead: kind === "read",
  };
  return declaring<MiddlewareHandler>(declaration, (c, next) => {
    if (kind === "write") rejectIfClientLeft(c);
    if (evaluatesConditions) return next();
    if (kind === "read") return conditionalRead(c, next);
    if (kind === "write") rejectHeaders(c, conditionNames);
    return next();
  });
}
