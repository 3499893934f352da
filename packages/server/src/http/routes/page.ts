// `GET /` serves the dashboard from `@quorate/dashboard`.

import { pageResponse } from "@quorate/dashboard";
import { Hono } from "hono";
import { requireRole } from "../middleware/roles.ts";
import { operation } from "../operation.ts";

export function pageRoutes(): Hono {
  return new Hono().get(
    "/",
    requireRole("monitor"),
    operation({ summary: "Open the dashboard", responses: { 200: "text/html" } }),
    async (c) => {
      const page = await pageResponse();
      return c.newResponse(page.body, page);
    },
  );
}
