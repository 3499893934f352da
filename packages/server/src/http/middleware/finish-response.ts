// The outermost middleware. It applies the rules that hold for every response of the Hono app,
// including errors. The responses that the listener sends itself, such as to invalid HTTP, do not
// pass here: see ../responses/early-problems.ts.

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
      // Hono passes only instances of Error to `onError`.
      replaceResponse(c, errorResponse(c, service, error));
    }
    settleOutcome(c, service);
    const scope = findScope(c);
    if (scope !== undefined) scope.hasResponded = true;
    // A connection that is kept alive would delay the shutdown.
    if (service.isDraining()) c.header("connection", "close");
    // Hono drops the body of a response to HEAD without cancelling it, so a watch would stay open.
    if (c.req.method === "HEAD") c.res.body?.cancel().catch(() => {});
  };
}
