// Tells the operator which browser origins were rejected, in case one of them is their own site.

import type { Service } from "../service.ts";

/** Any website can send us requests, so limit how many rejected origins are logged per period. */
const ORIGIN_LOG = { maxOrigins: 16, periodMs: 600_000 };

/**
 * Returns a function that reports rejected origins as incidents, at most once per origin per
 * period.
 */
export function originReporter({ node, clock }: Service): (origin: string) => void {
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
    const detail = `rejected a browser request from origin ${origin}`;
    const hint = "if this is your site, add its host name to `http.hosts`";
    node.reportIncident({ code: "QUORATE_FORBIDDEN", reason: "origin", detail, hint });
  };
}
