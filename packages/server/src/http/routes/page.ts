// `GET /` serves the dashboard from `@quorate/dashboard`.

import { pageResponse } from "@quorate/dashboard";
import { Hono } from "hono";
import { operation } from "../operation.ts";

export function pageRoutes(): Hono {
  return new Hono().get(
    "/",
    operation({ summary: "Open the dashboard", responses: { 200: "text/html" } }),
    async (c) => {
      const page = await pageResponse();
      return c.newResponse(page.body, page);
    },
  );
}
