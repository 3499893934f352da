// `GET /openapi.json`: the OpenAPI document, generated from the routes of the Hono app and from
// the schemas that validate their requests. The README explains why no library generates it.

import { Hono } from "hono";
import { operation } from "../operation.ts";
import type { ListedRoute } from "../route-list.ts";
import { sendJson } from "../responses/success.ts";

type Program = { readonly name: string | undefined; readonly version: string | undefined };

export function openApiRoutes(program: Program, allRoutes: () => readonly ListedRoute[]): Hono {
  const { name: title = "Quorate", version = "unknown" } = program;
  let document: object | undefined;
  return new Hono().get(
    "/openapi.json",
    operation({ summary: "This document", responses: { 200: "application/json" } }),
    async (c) => {
      // Few nodes are ever asked, so the converter of schemas is not loaded at the start.
      const { openApiDocument } = await import("./openapi-document.ts");
      document ??= openApiDocument(allRoutes(), { title, version });
      return sendJson(c, document);
    },
  );
}
