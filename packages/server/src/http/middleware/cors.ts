// CORS for the route of `@quorate/client`, so that a client in a browser can follow the leader.
//
// Hono's `cors` does not fit here. It responds to the preflight of every origin, whereas a rejected
// page must get the same 401 as any other client without a token.

import { clusterIdHeader, keyWindowHeader } from "@quorate/client/protocol";
import type { Clock, Incident } from "@quorate/contracts";
import type { MiddlewareHandler } from "hono";
import { earlyProblem } from "../responses/early-problems.ts";
import type { Service } from "../service.ts";
import { isFromOwnPage, type SiteRules } from "./other-sites.ts";

/** Any site can send requests, so the log has a limited number of origins in each period. */
const ORIGIN_LOG = { maxOrigins: 16, periodMs: 600_000 };

/** Adds the CORS headers for pages that may change the state. They permit tokens, not cookies. */
export function clientCors(
  service: Service,
  { hostRules, onOriginRejected, isOpen }: SiteRules & { readonly isOpen: boolean },
): MiddlewareHandler {
  return async (c, next) => {
    const origin = c.req.header("origin");
    if (origin === undefined) return next();
    const { method } = c.req;
    // Requests without credentials get the headers too. With restricted access, only listed hosts
    // count: headers for the pages of members would confirm the addresses of those members.
    const isAllowed = isOpen
      ? isFromOwnPage(service, c.req.raw, hostRules)
      : hostRules.hosts.some((host) => host === URL.parse(origin)?.hostname);
    if (!isAllowed) {
      // `rejectOtherSites` reports a POST.
      if (method !== "POST") onOriginRejected(origin);
      return method === "GET" ? readableRejection() : next();
    }

    const headers = {
      "access-control-allow-origin": origin,
      "access-control-allow-headers": `authorization, content-type, ${clusterIdHeader}`,
      "access-control-expose-headers": `${clusterIdHeader}, ${keyWindowHeader}`,
      "access-control-max-age": "600",
    };
    // A browser sends its preflight without credentials.
    if (method === "OPTIONS") return c.body(null, 204, headers);
    await next();
    for (const [name, value] of Object.entries(headers)) c.header(name, value);
  };
}

/** Returns the function that reports a rejected origin as an incident, once in each period. */
export function originReporter(
  clock: Clock,
  report: (incident: Incident) => void,
): (origin: string) => void {
  const reported = new Set<string>();
  let periodStartMs = clock.now();
  return (given) => {
    if (clock.now() - periodStartMs >= ORIGIN_LOG.periodMs) {
      reported.clear();
      periodStartMs = clock.now();
    }
    const origin = JSON.stringify(given.slice(0, 256));
    if (reported.has(origin) || reported.size >= ORIGIN_LOG.maxOrigins) return;
    reported.add(origin);
    const detail = `rejected a page of ${origin}`;
    const hint = "if the page is yours, add its host name to http.hosts";
    report({ code: "QUORATE_FORBIDDEN", reason: "origin", detail, hint });
  };
}

/**
 * Returns a rejection that every page may read. It has no information about the cluster.
 *
 * A browser hides the reason of a failed preflight, so a developer would suspect the network. The
 * client therefore sends GET after such a failure, and reports this response.
 */
function readableRejection(): Response {
  const response = earlyProblem("QUORATE_FORBIDDEN", "Pages of this origin are rejected.", {
    reason: "origin",
  });
  response.headers.set("access-control-allow-origin", "*");
  return response;
}
