// Reports pages whose origin is refused: to the page, and in the log. A browser hides the reason
// from the page, so its developer would otherwise search for a failure of the network.

import type { Clock } from "@quorate/contracts";
import type { Notice } from "@quorate/node";
import { earlyProblem } from "../responses/early-problems.ts";

/** Any site can send requests, so the log has at most so many origins in each period. */
const LOG = { maxOrigins: 16, periodMs: 600_000 };

/** Returns a refusal that every page may read. It has no facts about the cluster. */
export function readableRefusal(): Response {
  const response = earlyProblem("QUORATE_ORIGIN_REFUSED", "Pages of this origin are refused.");
  response.headers.set("access-control-allow-origin", "*");
  return response;
}

/** Returns the function that reports a refused origin, once in each period. */
export function originReporter(
  clock: Clock,
  onNotice: (notice: Notice) => void,
): (origin: string) => void {
  const reported = new Set<string>();
  let sinceMs = clock.now();
  return (given) => {
    if (clock.now() - sinceMs >= LOG.periodMs) {
      reported.clear();
      sinceMs = clock.now();
    }
    const origin = JSON.stringify(given.slice(0, 256));
    if (reported.has(origin) || reported.size >= LOG.maxOrigins) return;
    reported.add(origin);
    const detail =
      `QUORATE_ORIGIN_REFUSED: refused a page of ${origin}; ` +
      "if the page is yours, add its host name to http.hosts";
    onNotice({ type: "originRefused", detail });
  };
}
