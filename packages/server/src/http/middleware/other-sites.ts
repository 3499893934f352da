// Protects a node from pages of other sites, in a browser that can reach it.
//
// Such a page can send requests to any address. It can also point its own host name at a node (DNS
// rebinding), so that the browser treats the node as a part of that site.

import { isIP } from "node:net";
import type { Context } from "hono";
import { requestError } from "../responses/problem.ts";
import { isHealthCheck } from "../routes/probes.ts";
import type { Service } from "../service.ts";

/** The names by which a node may be reached. */
export type HostRules = {
  /** The host names of proxies in front of this node, and of pages that may change its state. */
  readonly hosts: readonly string[];
  /** Rejects requests to other host names. Pages of other sites can never change the state. */
  readonly rejectsOtherHosts: boolean;
};

export type SiteRules = {
  readonly hostRules: HostRules;
  readonly onOriginRejected: (origin: string) => void;
};

/** Matches the most frequent URLs, which then need not be parsed. */
const loopbackUrl = /^https?:\/\/(?:localhost|127\.0\.0\.1)(?::\d+)?\//;
const safeMethods = ["GET", "HEAD", "OPTIONS"];

/**
 * Throws `QUORATE_FORBIDDEN/host` for a request to a foreign host name, and
 * `QUORATE_FORBIDDEN/origin` if a page of another site would change the state.
 */
export function rejectOtherSites(c: Context, service: Service, rules: SiteRules): void {
  const { hostRules, onOriginRejected } = rules;
  // Load balancers send any host name in their health checks.
  if (isHealthCheck(c.req.path)) return;
  if (hostRules.rejectsOtherHosts) checkHost(service, c.req.url, hostRules);
  if (safeMethods.includes(c.req.method) || !isFromPage(c.req.raw)) return;
  if (isFromOwnPage(service, c.req.raw, hostRules)) return;

  const origin = c.req.header("origin");
  onOriginRejected(origin ?? "null");
  const site = origin?.slice(0, 256) ?? "other sites";
  const message = `Pages of ${site} cannot change data of this cluster.`;
  throw requestError("QUORATE_FORBIDDEN", message, { reason: "origin" });
}

/** Returns true if the request comes from a page of this node, of a member, or of a listed host. */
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

function checkHost(service: Service, url: string, rules: HostRules): void {
  if (loopbackUrl.test(url)) return;
  const name = URL.parse(url)?.hostname;
  if (name !== undefined && isOwnName(service, name, rules)) return;
  const message = `${service.node.id} does not accept the host name "${name?.slice(0, 256)}".`;
  throw requestError("QUORATE_FORBIDDEN", message, { reason: "host" });
}

/** A browser sends one of these headers with every unsafe request. Other programs do not. */
function isFromPage({ headers }: Request): boolean {
  const site = headers.get("sec-fetch-site");
  return headers.has("origin") || site === "cross-site" || site === "same-site";
}

function isOwnName(service: Service, name: string, { hosts }: HostRules): boolean {
  // IP addresses and localhost cannot be rebound.
  if (name === "localhost" || name.endsWith(".localhost")) return true;
  if (isIP(name.replaceAll(/[[\]]/g, "")) !== 0) return true;
  return hosts.includes(name) || memberUrls(service).some((member) => member?.hostname === name);
}

function memberUrls({ node: { raft, addresses } }: Service): readonly (URL | null)[] {
  const { voters, learners } = raft.currentStatus().configuration;
  return [...voters, ...learners].map((id) => URL.parse(addresses.of(id)?.http ?? ""));
}
