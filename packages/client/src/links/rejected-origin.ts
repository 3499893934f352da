// Detects whether a browser request failed because the node doesn't allow the page's origin.
// Browsers make CORS failures look like network errors, so the client has to ask the node in a
// separate request.

import { fullCodeOf, type Outcome, QuorateError } from "@quorate/contracts";
import { clientPath } from "../protocol/http.ts";

/**
 * Resolves with a `QUORATE_FORBIDDEN/origin` error if the node rejects this page's origin. Resolves
 * with undefined if it doesn't, or if we aren't running in a browser.
 */
export async function originRejection(
  endpoint: string,
  { signal, outcome }: { readonly signal: AbortSignal; readonly outcome: Outcome },
): Promise<QuorateError | undefined> {
  const origin: unknown = Reflect.get(globalThis, "origin");
  if (typeof origin !== "string" || origin === new URL(endpoint).origin) return undefined;
  try {
    // Use the global `fetch`, because the client's own may add a token or other headers. Those
    // would trigger a CORS preflight, which is exactly what just failed.
    const response = await fetch(endpoint + clientPath, { cache: "no-store", signal });
    const problem: unknown = await response.json();
    if (fullCodeOf(problem) !== "QUORATE_FORBIDDEN/origin") return undefined;
  } catch {
    return undefined;
  }
  return new QuorateError({
    code: "QUORATE_FORBIDDEN",
    reason: "origin",
    message: `${endpoint} doesn't allow requests from origin "${origin}"`,
    hint: "add the page's host name to `http.hosts` on every node",
    retryable: false,
    outcome,
    details: { endpoint, origin },
  });
}
