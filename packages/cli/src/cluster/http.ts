// One HTTP request to one node, and the error that its response or its failure stands for.
// `requests.ts` selects the nodes and retries requests.

import type { FetchFunction } from "@quorate/client";
import { wasNotSent } from "@quorate/client/internal";
import { type ErrorFields, QuorateError, rootCauseOf } from "@quorate/contracts";
import { systemCodeOf } from "./credentials.ts";

export type JsonRequest = {
  /** Default: GET. */
  readonly method?: "GET" | "POST" | "PATCH" | "DELETE";
  readonly path: string;
  readonly body?: object | undefined;
  readonly headers?: Readonly<Record<string, string>>;
};

/** A JSON object. */
export type Body = Readonly<Record<string, unknown>>;

export type JsonResponse = { readonly body: Body; readonly headers: Headers };

type Attempt = JsonRequest & { readonly endpoint: string; readonly signal: AbortSignal };

const UNREACHABLE_HINT = "Check that the nodes are running and that the endpoints are correct.";

const OTHER_PORT_HINT =
  "The endpoint may be the peer port or the client port of a node: use its HTTP address.";

/**
 * Sends a request, and follows up to `maxRedirects` redirects to the leader. Rejects with the error
 * of the node, with `QUORATE_UNREACHABLE`, or with `QUORATE_RESPONSE_INVALID`.
 */
export async function sendJson(
  fetch: FetchFunction,
  attempt: Attempt,
  maxRedirects: number,
): Promise<JsonResponse> {
  const { method = "GET", endpoint, path } = attempt;
  let response: Response;
  let text: string;
  try {
    response = await fetch(endpoint + path, initOf(attempt));
    text = await response.text();
  } catch (cause) {
    throw networkError(endpoint, cause, { hasEffect: method !== "GET" });
  }
  const { status, headers } = response;
  const leader = redirectTargetOf(response, attempt);
  if (leader !== undefined) {
    checkRedirect({ from: endpoint, to: leader }, maxRedirects);
    return sendJson(fetch, { ...attempt, endpoint: leader }, maxRedirects - 1);
  }
  const body = parseBody(text);
  // Another service may respond to every request with 200. A node always includes its term.
  const isFromNode = headers.has("raft-term") || body?.["term"] !== undefined;
  if (response.ok && body !== undefined && isFromNode) return { body, headers };
  const problem =
    body === undefined ? withoutJson(endpoint, status) : problemOf(body, endpoint, status);
  throw new QuorateError(method === "GET" ? { ...problem, outcome: "none" } : problem);
}

/** Returns undefined if the text is not a JSON object. */
export function parseBody(text: string): Body | undefined {
  try {
    const body: unknown = JSON.parse(text);
    return typeof body === "object" && body !== null ? { ...body } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the error in a response. A response of a proxy lacks the fields of a problem. */
export function problemOf(body: Body, endpoint: string, status: number): ErrorFields {
  const text = (name: string): string => (typeof body[name] === "string" ? body[name] : "");
  // A proxy that rejects a request has not passed it on.
  const isRejected = status >= 400 && status < 500 && status !== 408;
  const { outcome = isRejected ? "none" : "unknown" } = body;
  return {
    code: text("code") || "QUORATE_RESPONSE_INVALID",
    message: text("detail") || `${endpoint} responded with status ${status}.`,
    hint: text("hint"),
    // A proxy responds with these statuses while its node is down.
    retryable: (body["retryable"] ?? [502, 503, 504].includes(status)) === true,
    outcome: outcome === "none" ? "none" : "unknown",
    details: body,
  };
}

/** Returns the error for a `fetch` that has rejected. An error about credentials stays as it is. */
export function networkError(
  endpoint: string,
  cause: unknown,
  { hasEffect }: { readonly hasEffect: boolean },
): QuorateError {
  if (cause instanceof QuorateError) return cause;
  const reason = systemCodeOf(cause) ?? describeCause(cause);
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `${endpoint} did not respond (${reason}).`,
    hint: wrongPortHintOf(endpoint, cause) ?? UNREACHABLE_HINT,
    retryable: true,
    outcome: hasEffect && !wasNotSent(cause) ? "unknown" : "none",
    cause,
  });
}

/** Returns the remedy if `fetch` has failed as it does at a port with another protocol. */
export function wrongPortHintOf(url: string, error: unknown): string | undefined {
  const isNotHttp = error instanceof Error && rootCauseOf(error).name === "HTTPParserError";
  if (isNotHttp) return OTHER_PORT_HINT;
  // A port with TLS closes a plain connection without a response.
  const mayExpectTls = url.startsWith("http:") && systemCodeOf(error) === "UND_ERR_SOCKET";
  if (!mayExpectTls) return undefined;
  return `${UNREACHABLE_HINT} With TLS, they begin with https://. ${OTHER_PORT_HINT}`;
}

/** The message of `fetch` is only "fetch failed" or "terminated". Its cause has the reason. */
export function describeCause(error: unknown): string {
  return error instanceof Error ? rootCauseOf(error).message : String(error);
}

function initOf({ method = "GET", headers = {}, body, signal }: Attempt): RequestInit {
  const init = { method, headers, signal, redirect: "manual" } as const;
  if (body === undefined) return init;
  const withType = { "content-type": "application/json", ...headers };
  return { ...init, headers: withType, body: JSON.stringify(body) };
}

/** Returns the endpoint in a redirect. Its location is that endpoint followed by the same path. */
function redirectTargetOf(response: Response, { endpoint, path }: Attempt): string | undefined {
  const location = response.status === 307 ? response.headers.get("location") : null;
  const url = location === null ? null : URL.parse(location, endpoint);
  if (url === null) return undefined;
  const routeSegments = new URL(path, url).pathname.split("/").length - 1;
  return url.origin + url.pathname.split("/").slice(0, -routeSegments).join("/");
}

function checkRedirect({ from, to }: { from: string; to: string }, redirectsLeft: number): void {
  if (from.startsWith("https:") && !to.startsWith("https:")) {
    throw new QuorateError({
      code: "QUORATE_TLS_FAILED",
      reason: "required",
      message:
        `${from} redirects to the leader at ${to}, ` +
        "which would receive the request unencrypted.",
      hint: "Use the https:// address of every node in --endpoints.",
    });
  }
  if (redirectsLeft === 0) {
    throw new QuorateError({
      code: "QUORATE_NO_LEADER",
      message: `the nodes point to each other, the last to ${to}`,
      hint: "Try again in a moment.",
      retryable: true,
    });
  }
}

function withoutJson(endpoint: string, status: number): ErrorFields {
  return {
    ...problemOf({}, endpoint, status),
    message: `${endpoint} responded with status ${status} and without JSON.`,
    hint: "Check that the endpoint is a Quorate node.",
  };
}
