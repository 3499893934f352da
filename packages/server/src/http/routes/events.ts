// `GET /v1/events`, which streams the node's recent events, followed by new ones, as server-sent
// events.

import { Hono } from "hono";
import { builtIn } from "../middleware/roles.ts";
import { lastEventIdOf } from "../requests/parameters.ts";
import { flag, optional } from "../requests/schemas.ts";
import { validateQuery } from "../requests/validators.ts";
import { eventStreamHeaders } from "../responses/success.ts";
import * as schemas from "../responses/schemas.ts";
import type { Service } from "../service.ts";
import { endingWithRequest } from "../streams/observed-bodies.ts";

export function eventRoutes({ feed }: Service): Hono {
  return new Hono().get(
    "/v1/events",
    builtIn("monitor", "Stream this node's recent events, followed by new ones", schemas.event, {
      kind: "watch",
    }),
    validateQuery({
      follow: optional(flag, "Set to false to end the stream after the recent events."),
    }),
    (c) => {
      const follow = c.req.valid("query").follow !== false && c.req.method !== "HEAD";
      const body = feed.open({ lastEventId: lastEventIdOf(c)?.index, follow });
      return c.body(endingWithRequest(c, body), 200, eventStreamHeaders);
    },
  );
}
