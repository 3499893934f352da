// Finds out whether a request of a page has failed because the node rejects the page's origin. A
// browser reports that like a failure of the network, so the client asks the node.

import { fullCodeOf, type Outcome, QuorateError } from "@quorate/contracts";
import { clientPath } from "../protocol/http.ts";

/**
 * Resolves with the rejection. Resolves with undefined outside browsers, and if the node reports no
 * rejection.
 */
export async function originRejection(
  endpoint: string,
  { signal, outcome }: { readonly signal: AbortSignal; readonly outcome: Outcome },
): Promise<QuorateError | undefined> {
  const origin: unknown = Reflect.get(globalThis, "origin");
  if (typeof origin !== "string" || origin === new URL(endpoint).origin) return undefined;
  try {
    // The client's own `fetch` may add a token or another header. That would need a CORS preflight,
    // which is what has failed.
    const response = await fetch(endpoint + clientPath, { cache: "no-store", signal });
    const problem: unknown = await response.json();
    if (fullCodeOf(problem) !== "QUORATE_FORBIDDEN/origin") return undefined;
  } catch {
    return undefined;
  }
  return new QuorateError({
    code: "QUORATE_FORBIDDEN",
    reason: "origin",
    message: `${endpoint} rejects pages of ${origin}`,
    hint: "add the host name of the page to http.hosts of every node",
    retryable: false,
    outcome,
    details: { endpoint, origin },
  });
}
