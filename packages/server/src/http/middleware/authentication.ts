// Reads the token of a request, and handles requests without valid credentials.

import type { Context, Hono } from "hono";
import type { StatusCode } from "hono/utils/http-status";
import type { ClientRejection } from "../../access/access-control.ts";
import { earlyProblem } from "../responses/early-problems.ts";
import { isHealthCheck } from "../routes/probes.ts";

/** Returns the token in the header `Authorization`. */
export function tokenOf({ headers }: Request): string | undefined {
  return /^Bearer +(.*)$/i.exec(headers.get("authorization") ?? "")?.[1];
}

/** Responds with 401, except to health checks. No response has information about the cluster. */
export async function handleUnauthenticated(
  c: Context,
  { code, detail }: ClientRejection,
  publicApp: Hono,
): Promise<Response> {
  const { method, path, raw: request } = c.req;
  const isGet = method === "GET" || method === "HEAD";
  if (isGet && isHealthCheck(path)) {
    const response = await publicApp.fetch(request, {});
    if (path === "/livez" && response.ok) return c.newResponse(response.body, response);
    // The reasons in the body would describe the cluster.
    const status = response.status as StatusCode; // our own route has chosen it
    return c.body(null, status, { "cache-control": "no-store" });
  }

  // A browser gets the cluster page as the body of the 401, because that page asks for a token.
  // The page has the same bytes on every node.
  const wantsPage = isGet && path === "/" && c.req.header("accept")?.includes("text/html") === true;
  const page = wantsPage ? await publicApp.fetch(request, {}) : undefined;
  const { body, headers } =
    page?.ok === true ? page : earlyProblem(code, `The request is rejected: ${detail}.`);
  c.header("www-authenticate", 'Bearer realm="quorate"');
  return c.newResponse(body, { status: 401, headers });
}
