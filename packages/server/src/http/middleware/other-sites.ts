// Protects nodes from pages of other sites in a browser that can reach them. Such a page can send requests to any address, and
// can give its own host name the address of a node (DNS rebinding): then the browser takes the node for a part of the site.

import { isIP } from "node:net";
import { clientPath, clusterIdHeader, keyWindowHeader } from "@quorate/client/internal";
import type { Service } from "../service.ts";
import { requestError } from "../responses/problem.ts";

/** Which names a node is reached by. */
export type HostRules = {
  /** Host names of proxies in front of this node, and of pages that may change its state. */
  readonly hosts: readonly string[];
  /** True if requests by other names are refused. Pages of other sites cannot change the state in either case. */
  readonly refusesOtherHosts: boolean;
};

/** The most frequent names, recognised without parsing the URL. */
const loopback = /^https?:\/\/(?:localhost|127\.0\.0\.1)(?::\d+)?\//;
const safeMethods = ["GET", "HEAD", "OPTIONS"];

/**
 * Throws `QUORATE_HOST_REFUSED` if the request was sent to a name that is not one of this node, and `QUORATE_ORIGIN_REFUSED`
 * if a page of another site would change the state. Addresses and `localhost` cannot be rebound, so they are always accepted.
 */
export function refuseOtherSites(service: Service, request: Request, rules: HostRules): void {
  const { url } = request;
  if (
    rules.refusesOtherHosts &&
    !loopback.test(url) &&
    !isOwnName(service, URL.parse(url), rules)
  ) {
    const message = `${service.node.id} does not accept the host name "${URL.parse(url)?.hostname.slice(0, 256)}".`;
    throw requestError("QUORATE_HOST_REFUSED", message);
  }
  if (safeMethods.includes(request.method)) return;
  const origin = request.headers.get("origin");
  // Browsers name the origin of every page that changes something; programs do not.
  if (origin === null && !/^(?:cross|same)-site$/.test(request.headers.get("sec-fetch-site") ?? ""))
    return;
  const page = URL.parse(origin ?? "");
  if (page !== null && isOwnPage(service, { page, target: URL.parse(url) }, rules)) return;
  const message = `Pages of ${(origin ?? "other sites").slice(0, 256)} cannot change data of this cluster.`;
  throw requestError("QUORATE_ORIGIN_REFUSED", message);
}

/**
 * Returns the CORS headers with which `@quorate/client` can follow the leader in a browser. Only pages that may change the state get
 * them, and only for the client's route. They permit tokens, but no cookies or stored passwords.
 *
 * Requests without credentials get these headers too. So unless access is open, only `hosts` count: an answer to the pages of
 * members would confirm their addresses.
 */
export function corsHeaders(
  service: Service,
  request: Request,
  { rules, isOpen }: { readonly rules: HostRules; readonly isOpen: boolean },
): Record<string, string> | undefined {
  const origin = request.headers.get("origin");
  if (origin === null) return undefined;
  const [page, target] = [URL.parse(origin), URL.parse(request.url)];
  if (page === null || target?.pathname !== clientPath) return undefined;
  const isAllowed = isOpen
    ? isOwnPage(service, { page, target }, rules)
    : rules.hosts.includes(page.hostname);
  if (!isAllowed) return undefined;
  return {
    "access-control-allow-origin": origin,
    "access-control-allow-headers": `authorization, content-type, ${clusterIdHeader}`,
    "access-control-expose-headers": `${clusterIdHeader}, ${keyWindowHeader}`,
    "access-control-max-age": "600",
  };
}

export function isFromClientInPage({ headers, url }: Request): boolean {
  return headers.has("origin") && URL.parse(url)?.pathname === clientPath;
}

function isOwnPage(
  service: Service,
  { page, target }: { readonly page: URL; readonly target: URL | null },
  rules: HostRules,
): boolean {
  if (page.host === target?.host && isOwnName(service, target, rules)) return true;
  return (
    rules.hosts.includes(page.hostname) ||
    membersOf(service).some((member) => member?.host === page.host)
  );
}

function isOwnName(service: Service, target: URL | null, { hosts }: HostRules): boolean {
  if (target === null) return false;
  const name = target.hostname;
  if (
    name === "localhost" ||
    name.endsWith(".localhost") ||
    isIP(name.replaceAll(/[[\]]/g, "")) !== 0
  )
    return true;
  return hosts.includes(name) || membersOf(service).some((member) => member?.hostname === name);
}

function membersOf({ node: { raft, addresses } }: Service): readonly (URL | null)[] {
  const { voters, learners } = raft.currentStatus().configuration;
  return [...voters, ...learners].map((id) => URL.parse(addresses.of(id)?.http ?? ""));
}
