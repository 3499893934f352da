// The middleware that describes a route for the OpenAPI document, and that applies the rules which
// all routes of its kind share.

import { checkArgument, shape } from "@quorate/contracts/internal";
import type { MiddlewareHandler } from "hono";
import { conditionalRead, conditionHeaders } from "./requests/conditions.ts";
import { sharedParameters } from "./requests/parameters.ts";
import { refuseHeaders } from "./requests/validators.ts";
import { type Declaration, declaring, type Responses } from "./route-list.ts";

/** The description of a route. */
export type Operation = {
  readonly summary: string;
  /**
   * Adds the parameters that all routes of this kind have. A `read` also compares `If-Match` and
   * `If-None-Match` with its `ETag`, and a `write` refuses these headers.
   */
  readonly kind?: "read" | "write" | "watch" | "changes";
  /** The handler evaluates `If-Match` and `If-None-Match` itself, with `conditionsOf`. */
  readonly evaluatesConditions?: boolean;
  /** The media type of a body that the handler reads without `validateJson`. */
  readonly body?: string;
  /** For the kinds `watch` and `changes`, a schema describes each event. */
  readonly responses: Responses;
};

const operationShape = shape.exactObject<Operation>({
  summary: shape.text,
  kind: shape.optional(shape.oneOf("read", "write", "watch", "changes")),
  evaluatesConditions: shape.optional(shape.flag),
  body: shape.optional(shape.text),
  responses: shape.anyObject,
});

const conditionNames = ["if-match", "if-none-match"];

/** Returns the middleware that describes its route in `/openapi.json`. */
export function operation(description: Operation): MiddlewareHandler {
  checkArgument(operationShape, "description", description);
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
    if (evaluatesConditions) return next();
    if (kind === "read") return conditionalRead(c, next);
    if (kind === "write") refuseHeaders(c, conditionNames);
    return next();
  });
}
