// Prevents a slow DNS server from blocking the CLI. Node.js only runs two system lookups at a time,
// and it can't cancel them. If both slots were taken by slow lookups of the host names that nodes
// advertise, our requests to the endpoints that the user specified would have to wait.

import { Resolver } from "node:dns/promises";
import { isIP } from "node:net";

const TIMEOUT_MS = 2000;

/**
 * Waits until the DNS server answers a query for the URL's host. Unlike a system lookup, this query
 * can be cancelled, and an answer suggests that the system lookup that follows won't block. Stops
 * waiting after `TIMEOUT_MS`, or when `signal` is aborted.
 */
export async function untilDnsResponds(url: string, signal: AbortSignal): Promise<void> {
  const host = URL.parse(url)?.hostname ?? "localhost";
  if (host === "localhost" || host.startsWith("[") || isIP(host) !== 0) return;
  const resolver = new Resolver({ timeout: TIMEOUT_MS, tries: 1 });
  signal.addEventListener("abort", () => resolver.cancel());
  // The answer doesn't matter, because the system may find the name in a hosts file or elsewhere.
  await resolver.resolve4(host).catch(() => {});
}
