// The outermost middleware, which post-processes every response from the Hono app, including
// errors. It doesn't see responses that the listener sends itself, such as those for malformed HTTP
// (see ../responses/early-problems.ts).

import type { MiddlewareHandler } from "hono";
import { replaceResponse } from "../responses/success.ts";
import { findScope } from "../context.ts";
import { errorResponse, settleOutcome } from "../responses/errors.ts";
import type { Service } from "../service.ts";

export function finishResponse(service: Service): MiddlewareHandler {
  return async (c, next) => {
    try {
      await next();
    } catch (error) {
      // Hono only passes Error instances to `onError`, so any other thrown value ends up here.
      replaceResponse(c, errorResponse(c, service, error));
    }
    settleOutcome(c, service);
    const scope = findScope(c);
    if (scope !== undefined) scope.hasResponded = true;
    if (service.closesConnections()) c.header("connection", "close");
    // Hono discards the body of a HEAD response without cancelling it, which would leave a watch
    // open.
    if (c.req.method === "HEAD") c.res.body?.cancel().catch(() => {});
  };
}
