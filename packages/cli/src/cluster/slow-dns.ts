// Prevents a slow DNS server from blocking the CLI. Node.js only runs two system lookups at a time
// and can't cancel them, so slow lookups of the nodes' advertised names could delay our requests to
// the endpoints that the user gave us.

import { Resolver } from "node:dns/promises";
import { isIP } from "node:net";

const TIMEOUT_MS = 2000;

/**
 * Waits for the DNS server to answer a query for the URL's host, which suggests that a system
 * lookup won't block. Gives up after a timeout, or when `signal` is aborted.
 */
export async function untilDnsResponds(url: string, signal: AbortSignal): Promise<void> {
  const host = URL.parse(url)?.hostname ?? "localhost";
  if (host === "localhost" || host.startsWith("[") || isIP(host) !== 0) return;
  const resolver = new Resolver({ timeout: TIMEOUT_MS, tries: 1 });
  signal.addEventListener("abort", () => resolver.cancel());
  // The answer doesn't matter, because the system may find the name in a hosts file or elsewhere.
  await resolver.resolve4(host).catch(() => {});
}
