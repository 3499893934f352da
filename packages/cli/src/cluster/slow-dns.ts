// Keeps a slow DNS server from blocking the CLI. Node.js only runs two system lookups at a time and
// can't cancel them, so lookups of advertised names could hold up the endpoints' own lookups.

import { Resolver } from "node:dns/promises";
import { isIP } from "node:net";

const TIMEOUT_MS = 2000;

/**
 * Waits until the DNS server has responded to a query for the URL's host, so that a system lookup
 * probably won't block. Also resolves after a timeout, or once `signal` is aborted.
 */
export async function untilDnsResponds(url: string, signal: AbortSignal): Promise<void> {
  const host = URL.parse(url)?.hostname ?? "localhost";
  if (host === "localhost" || host.startsWith("[") || isIP(host) !== 0) return;
  const resolver = new Resolver({ timeout: TIMEOUT_MS, tries: 1 });
  signal.addEventListener("abort", () => resolver.cancel());
  // The answer doesn't matter, because the system may find the name in a hosts file or elsewhere.
  await resolver.resolve4(host).catch(() => {});
}
