// Middleware that describes a route in the OpenAPI document and applies the behaviour common to
// that kind of route.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import type { MiddlewareHandler } from "hono";
import { rejectIfClientLeft } from "./context.ts";
import { conditionalRead, conditionHeaders } from "./requests/conditions.ts";
import { sharedParameters } from "./requests/parameters.ts";
import { checkSchemas } from "./requests/schemas.ts";
import { rejectHeaders } from "./requests/validators.ts";
import { type Declaration, declaring, type Fields, type Responses } from "./route-list.ts";

/** Describes a route for the OpenAPI document. */
export type Operation = {
  readonly summary: string;
  /**
   * Adds the standard parameters for this kind of route. A `read` also checks `If-Match` and
   * `If-None-Match` against the response's `ETag`. A `write` rejects those headers, and skips the
   * handler if the client has already disconnected.
   */
  readonly kind?: "read" | "write" | "watch" | "changes";
  /**
   * Set this if the handler evaluates `If-Match` and `If-None-Match` itself using `conditionsOf`.
   */
  readonly evaluatesConditions?: boolean;
  /**
   * Documents a body that the handler reads without `validateJson`. Pass either a media type or a
   * schema for each field of a JSON object. The body isn't validated.
   */
  readonly body?: string | Fields;
  /** For `watch` and `changes` routes, the schema describes a single event. */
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

/** Returns middleware that documents a route in `/openapi.json`. */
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
