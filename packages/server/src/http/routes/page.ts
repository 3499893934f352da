// `GET /` serves the dashboard from `@quorate/dashboard`.

import { pageResponse } from "@quorate/dashboard";
import { Hono } from "hono";
import { builtIn } from "../middleware/roles.ts";

export function pageRoutes(): Hono {
  return new Hono().get("/", builtIn("monitor", "Open the dashboard", "text/html"), async (c) => {
    const page = await pageResponse();
    return c.newResponse(page.body, page);
  });
}
