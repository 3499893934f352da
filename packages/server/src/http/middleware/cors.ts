// CORS support for the `@quorate/client` route, so that browser clients can follow the leader to
// another node.
//
// We can't use Hono's `cors` middleware because it answers preflights from every origin, and a
// disallowed origin has to get the same 401 as any other client without a token.

import { clusterIdHeader, keyWindowHeader } from "@quorate/client/protocol";
import type { MiddlewareHandler } from "hono";
import { earlyProblem } from "../responses/early-problems.ts";
import type { Service } from "../service.ts";
import { isFromOwnPage, type SiteRules } from "./other-sites.ts";

/**
 * Adds CORS headers for origins that are allowed to modify the state. The headers permit tokens but
 * not cookies.
 */
export function clientCors(
  service: Service,
  { hostRules, onOriginRejected, isOpen }: SiteRules & { readonly isOpen: boolean },
): MiddlewareHandler {
  return async (c, next) => {
    const origin = c.req.header("origin");
    if (origin === undefined) return next();
    const { method } = c.req;
    // Unauthenticated requests get CORS headers too, so only allow explicitly listed hosts when
    // access is restricted. Allowing members' origins would let anyone confirm a member's address.
    const isAllowed = isOpen
      ? isFromOwnPage(service, c.req.raw, hostRules)
      : hostRules.hosts.some((host) => host === URL.parse(origin)?.hostname);
    if (!isAllowed) {
      // POST requests are already reported by `rejectOtherSites`.
      if (method !== "POST") onOriginRejected(origin);
      return method === "GET" ? readableRejection() : next();
    }

    const headers = {
      "access-control-allow-origin": origin,
      "access-control-allow-headers": `authorization, content-type, ${clusterIdHeader}`,
      "access-control-expose-headers": `${clusterIdHeader}, ${keyWindowHeader}`,
      "access-control-max-age": "600",
    };
    // Answer preflights before authentication, because browsers send them without credentials.
    if (method === "OPTIONS") return c.body(null, 204, headers);
    await next();
    for (const [name, value] of Object.entries(headers)) c.header(name, value);
  };
}

/**
 * Returns an error response that any origin can read and that reveals nothing about the cluster.
 *
 * Browsers hide the reason for a failed preflight, which makes it look like a network error. To get
 * a useful message, the client follows up with a GET and reports this response.
 */
function readableRejection(): Response {
  const response = earlyProblem("QUORATE_FORBIDDEN", "Requests from this origin are not allowed.", {
    reason: "origin",
  });
  response.headers.set("access-control-allow-origin", "*");
  return response;
}
