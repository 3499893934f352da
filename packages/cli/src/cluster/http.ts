// Sends a single HTTP request to a node and turns any failure into a `QuorateError`. Node selection
// and retries are handled in `requests.ts`.

import type { FetchFunction } from "@quorate/client";
import { notFromNode, wasNotSent } from "@quorate/client/internal";
import { type ErrorFields, QuorateError, rootCauseOf } from "@quorate/contracts";
import { systemCodeOf } from "./credentials.ts";

export type JsonRequest = {
  /** Defaults to GET. */
  readonly method?: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly path: string;
  readonly body?: object | undefined;
  readonly headers?: Readonly<Record<string, string>>;
};

export type Body = Readonly<Record<string, unknown>>;

export type JsonResponse = { readonly body: Body; readonly headers: Headers };

type Attempt = JsonRequest & { readonly endpoint: string; readonly signal: AbortSignal };

const UNREACHABLE_HINT = "Check that the nodes are running and that the endpoints are correct.";

const OTHER_PORT_HINT =
  "The endpoint may be a node's peer or client port; use its HTTP address instead.";

/**
 * Sends a request. Rejects with the node's own error, `QUORATE_UNREACHABLE` or
 * `QUORATE_RESPONSE_INVALID`.
 */
export async function sendJson(fetch: FetchFunction, attempt: Attempt): Promise<JsonResponse> {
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
  const body = parseBody(text);
  // An unrelated service might answer every request with 200, so check for the Raft term, which
  // Quorate nodes always include.
  const isFromNode = headers.has("raft-term") || body?.["term"] !== undefined;
  if (response.ok && body !== undefined && isFromNode) return { body, headers };
  const problem = problemOf(body ?? {}, endpoint, status);
  throw new QuorateError(method === "GET" ? { ...problem, outcome: "none" } : problem);
}

/** Parses a response body, returning undefined if it isn't a JSON object. */
export function parseBody(text: string): Body | undefined {
  try {
    const body: unknown = JSON.parse(text);
    return typeof body === "object" && body !== null ? { ...body } : undefined;
  } catch {
    return undefined;
  }
}

/** Extracts the error from a response body, which may have come from a proxy rather than a node. */
export function problemOf(body: Body, endpoint: string, status: number): ErrorFields {
  const text = (name: string): string => (typeof body[name] === "string" ? body[name] : "");
  const summary = `${endpoint} responded with status ${status}`;
  // If the request was rejected, it can't have taken effect.
  const isRejected = status >= 400 && status < 500 && status !== 408;
  const { outcome: reported = isRejected ? "none" : "unknown" } = body;
  const outcome = reported === "none" ? "none" : "unknown";
  // An error response from a proxy can also have a `code` field, so a code alone doesn't prove that
  // the error came from a node. We only trust the code if it starts with `QUORATE_`, or if the body
  // also has an `outcome` field, which an application's own errors include.
  if (text("code").startsWith("QUORATE_") || (text("code") !== "" && text("outcome") !== "")) {
    return {
      code: text("code"),
      message: text("detail") || `${summary}.`,
      hint: text("hint"),
      retryable: body["retryable"] === true,
      outcome,
      details: body,
    };
  }
  return {
    code: "QUORATE_RESPONSE_INVALID",
    ...notFromNode(summary, status),
    // Proxies return these status codes when the node behind them is down.
    retryable: [502, 503, 504].includes(status),
    outcome,
    details: body,
  };
}

/**
 * Converts a `fetch` failure into a `QuorateError`. Credential errors are passed through unchanged.
 */
export function networkError(
  endpoint: string,
  cause: unknown,
  { hasEffect }: { readonly hasEffect: boolean },
): QuorateError {
  if (cause instanceof QuorateError) return cause;
  const reason = systemCodeOf(cause) ?? describeCause(cause);
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `${endpoint} didn't respond (${reason}).`,
    hint: wrongPortHintOf(endpoint, cause) ?? UNREACHABLE_HINT,
    retryable: true,
    outcome: hasEffect && !wasNotSent(cause) ? "unknown" : "none",
    cause,
  });
}

/** Returns a hint if the `fetch` error suggests that the port speaks a different protocol. */
export function wrongPortHintOf(url: string, error: unknown): string | undefined {
  const isNotHttp = error instanceof Error && rootCauseOf(error).name === "HTTPParserError";
  if (isNotHttp) return OTHER_PORT_HINT;
  // A TLS server closes a plain HTTP connection without sending a response.
  const mayExpectTls = url.startsWith("http:") && systemCodeOf(error) === "UND_ERR_SOCKET";
  if (!mayExpectTls) return undefined;
  return (
    `${UNREACHABLE_HINT} If the nodes use TLS, the endpoints must start with https://. ` +
    OTHER_PORT_HINT
  );
}

/**
 * Returns the root cause's message, since errors from `fetch` only say "fetch failed" or
 * "terminated".
 */
export function describeCause(error: unknown): string {
  return error instanceof Error ? rootCauseOf(error).message : String(error);
}

function initOf({ method = "GET", headers = {}, body, signal }: Attempt): RequestInit {
  const init = { method, headers, signal, redirect: "manual" } as const;
  if (body === undefined) return init;
  const withType = { "content-type": "application/json", ...headers };
  return { ...init, headers: withType, body: JSON.stringify(body) };
}
