// Protects a node from cross-site attacks through a browser that can reach it.
//
// A malicious web page can send requests to any address. It can also point its own host name at a
// node (DNS rebinding), so that the browser treats the node as part of the same site.

import { isIP } from "node:net";
import type { Context } from "hono";
import { isLocalName } from "../../access/local-only.ts";
import { scopeOf } from "../context.ts";
import { requestError } from "../responses/problem.ts";
import { isHealthCheck } from "../routes/probes.ts";
import type { Service } from "../service.ts";

/** Controls which host names can be used to reach a node. */
export type HostRules = {
  /**
   * The host names of proxies in front of this node, and of websites that are allowed to modify its
   * state.
   */
  readonly hosts: readonly string[];
  /**
   * Whether to reject requests addressed to other host names. Other websites can't modify the state
   * either way.
   */
  readonly rejectsOtherHosts: boolean;
};

export type SiteRules = {
  readonly hostRules: HostRules;
  readonly onOriginRejected: (origin: string) => void;
};

/** A fast path that avoids parsing the most common URLs. */
const loopbackUrl = /^https?:\/\/(?:localhost|127\.0\.0\.1)(?::\d+)?\//;
const safeMethods = ["GET", "HEAD", "OPTIONS"];

/**
 * Throws `QUORATE_FORBIDDEN/host` if the request is addressed to an unknown host name, or
 * `QUORATE_FORBIDDEN/origin` if it's a cross-site request that could modify the state.
 */
export function rejectOtherSites(c: Context, service: Service, rules: SiteRules): void {
  const { hostRules, onOriginRejected } = rules;
  // Exempt health checks, because load balancers send them with arbitrary host names.
  if (isHealthCheck(c.req.path)) return;
  const { isLocalOnly } = scopeOf(c).caller.control;
  if (hostRules.rejectsOtherHosts || isLocalOnly) checkHost(c, service, hostRules);
  if (safeMethods.includes(c.req.method) || !isFromPage(c.req.raw)) return;
  if (isFromOwnPage(service, c.req.raw, hostRules)) return;

  const origin = c.req.header("origin");
  onOriginRejected(origin ?? "null");
  const site = origin?.slice(0, 256) ?? "other sites";
  const message = `Web pages from ${site} aren't allowed to modify this cluster's data.`;
  throw requestError("QUORATE_FORBIDDEN", message, { reason: "origin" });
}

/** Returns true if the request's origin is this node, another member or a listed host. */
export function isFromOwnPage(service: Service, request: Request, rules: HostRules): boolean {
  const page = URL.parse(request.headers.get("origin") ?? "");
  if (page === null) return false;
  const target = URL.parse(request.url);
  if (page.host === target?.host && isOwnName(service, target.hostname, rules)) return true;
  return (
    rules.hosts.includes(page.hostname) ||
    memberUrls(service).some((member) => member?.host === page.host)
  );
}

function checkHost(c: Context, service: Service, rules: HostRules): void {
  if (loopbackUrl.test(c.req.url)) return;
  const name = URL.parse(c.req.url)?.hostname ?? "";
  // A request to any other name or address must have been forwarded to the loopback port.
  const { isLocalOnly } = scopeOf(c).caller.control;
  if (isLocalOnly ? isLocalName(name) : isOwnName(service, name, rules)) return;
  const shown = name.slice(0, 256);
  const message = `Node "${service.node.id}" doesn't accept requests for host name "${shown}".`;
  throw requestError("QUORATE_FORBIDDEN", message, { reason: "host" });
}

/**
 * Browsers send one of these headers with every state-changing request, while other clients don't.
 */
function isFromPage({ headers }: Request): boolean {
  const site = headers.get("sec-fetch-site");
  return headers.has("origin") || site === "cross-site" || site === "same-site";
}

function isOwnName(service: Service, name: string, { hosts }: HostRules): boolean {
  // IP addresses and localhost aren't vulnerable to DNS rebinding.
  if (isLocalName(name)) return true;
  if (isIP(name.replaceAll(/[[\]]/g, "")) !== 0) return true;
  return hosts.includes(name) || memberUrls(service).some((member) => member?.hostname === name);
}

function memberUrls({ node: { raft, addresses } }: Service): readonly (URL | null)[] {
  const { voters, learners } = raft.currentStatus().configuration;
  return [...voters, ...learners].map((id) => URL.parse(addresses.of(id)?.http ?? ""));
}
