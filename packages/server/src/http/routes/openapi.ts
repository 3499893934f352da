// `GET /openapi.json` serves an OpenAPI document generated from the Hono app's routes and their
// request schemas. See the README for why we don't use a library for this.

import { Hono } from "hono";
import { builtIn } from "../middleware/roles.ts";
import type { ListedRoute } from "../route-list.ts";
import { sendJson } from "../responses/success.ts";

type Program = { readonly name: string | undefined; readonly version: string | undefined };

export function openApiRoutes(program: Program, allRoutes: () => readonly ListedRoute[]): Hono {
  const { name: title = "Quorate", version = "unknown" } = program;
  let document: object | undefined;
  return new Hono().get(
    "/openapi.json",
    builtIn("monitor", "Get this OpenAPI document", "application/json"),
    async (c) => {
      // Most nodes never receive this request, so load the schema converter lazily rather than at
      // startup.
      const { openApiDocument } = await import("./openapi-document.ts");
      document ??= openApiDocument(allRoutes(), { title, version });
      return sendJson(c, document);
    },
  );
}
