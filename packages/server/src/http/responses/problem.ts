// Converts errors to problem details (RFC 9457), extended with the standard Quorate error fields.

import { clientPath } from "@quorate/client/protocol";
import { errorCatalogue, fullCodeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import {
  copyError,
  isAnyQuorateError,
  shortDetailsOf,
  shortenText,
  withServiceHint,
} from "@quorate/contracts/internal";
import { withRemoval } from "@quorate/raft/internal";
import type { Context } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { needsNewConnection } from "../../node/cut-off.ts";
import { clusterHeaderOf } from "../../node/expected-cluster.ts";
import { publicErrorOf, withoutExceptionText } from "../../node/public-errors.ts";
import { findScope } from "../context.ts";
import type { Service } from "../service.ts";
import { problemHeaders } from "./format.ts";
import { sendJson } from "./success.ts";
import { describeProblem, problemType } from "./problem-catalogue.ts";

/** Overrides parts of an error response. */
export type ProblemOptions = {
  /** Overrides the status from the catalogue. */
  readonly status?: ContentfulStatusCode;
  /** Overrides the error's hint. */
  readonly hint?: string;
  readonly headers?: Readonly<Record<string, string>>;
};

/** Marks details that were flattened from a command's rejection. JSON omits symbol keys. */
export const fromRejection: unique symbol = Symbol("fromRejection");

/** Statuses that browsers, proxies and HTTP libraries retry automatically. */
const retriedStatuses: ReadonlySet<number> = new Set([307, 308, 408, 421, 429, 503]);

/**
 * Builds a problem details response for any error. Errors without a code are treated as bugs and
 * passed to `onDefect`.
 */
export function problemResponse(
  c: Context,
  service: Service,
  error: unknown,
  options: ProblemOptions = {},
): Response {
  const scope = findScope(c);
  const thrown = publicErrorOf(error, service.onDefect);
  const hasKey = scope?.keyedCalls !== undefined;
  const failure = scope?.writes.mayHaveEffect === true ? afterWrite(thrown, { hasKey }) : thrown;
  if (scope !== undefined) {
    scope.errorWithoutEffect = failure.outcome === "none" ? failure : undefined;
  }
  const entry = describeProblem(fullCodeOf(failure));
  const isMisleading = failure.outcome === "unknown" && impliesNoEffect(c, entry.status);
  const usualStatus = isMisleading ? 504 : entry.status;
  const status = options.status ?? usualStatus;
  const { leaderId, term } = service.node.raft.currentStatus();
  // Don't reveal anything about the cluster to unauthenticated clients.
  const isAuthenticated = scope !== undefined && !scope.caller.isStranger;
  const { monitor, raft } = service.node;
  // A rejection only quotes the application's data, so don't replace anything in it.
  const namesNodes = isAuthenticated && !(fromRejection in failure.details);
  const named = namesNodes ? monitor.names.inError(withRemoval(failure, raft)) : failure;
  const hint = options.hint ?? (named.hint === "" ? entry.hint : withServiceHint(named).hint);
  const body = {
    ...publicDetailsOf(failure),
    type: problemType(failure.code),
    title: entry.title,
    status,
    detail: shortenText(named.message),
    instance: shortenText(pathOf(c.req.url)),
    code: failure.code,
    hint: shortenText(hint),
    retryable: failure.retryable,
    outcome: failure.outcome,
    leader: isAuthenticated ? leaderOf(service, leaderId) : null,
    term: isAuthenticated ? term : null,
    node: isAuthenticated ? service.node.id : null,
  };
  const headers: Record<string, string> = {
    ...problemHeaders,
    ...(isAuthenticated ? clusterHeaderOf(service.node.raft) : {}),
    ...options.headers,
  };
  if (needsNewConnection(failure)) headers["connection"] = "close";
  if (status === 503 || status === 429) headers["retry-after"] = "1";
  // A precondition on an expiring record, such as a counter's cap, may hold once it has expired.
  const { remainingMs } = failure.details;
  if (status === 412 && typeof remainingMs === "number") {
    headers["retry-after"] = String(Math.ceil(remainingMs / 1000));
  }
  // Accept-Encoding tells the client that its content encoding was rejected rather than its media
  // type (RFC 9110, section 12.5.3).
  if (status === 415 && "contentEncoding" in failure.details) {
    headers["accept-encoding"] = "identity";
  }
  return sendJson(c, body, { status, headers });
}

/**
 * Returns true if this status alone would make a client assume that it's safe to retry the request.
 */
export function impliesNoEffect(c: Context, status: number): boolean {
  // `@quorate/client` assumes that any 4xx response means the request was rejected.
  if (c.req.path === clientPath && status >= 400 && status < 500) return true;
  return retriedStatuses.has(status);
}

/** Returns the problem details fields for a single rejected command in a batch. */
export function rejectionFields(error: QuorateError): object {
  checkArgument(schema.object({ code: schema.string, details: schema.anyObject }), "error", error);
  const { status } = describeProblem(fullCodeOf(error));
  const detail = shortenText(withoutExceptionText(error).message);
  return { ...publicDetailsOf(error), status, code: error.code, detail };
}

/** A rejection's details may include a stored value, which must be sent in full. */
function publicDetailsOf(error: QuorateError): QuorateError["details"] {
  const { details } = error;
  return fromRejection in details
    ? Object.fromEntries(Object.entries(details))
    : shortDetailsOf(error);
}

/**
 * Creates an error for a handler to throw. `code` determines the HTTP status, and the properties of
 * `details` are added to the response body.
 */
export function requestError(
  code: string,
  message: string,
  details: QuorateError["details"] = {},
): QuorateError {
  return new QuorateError({
    code,
    message,
    hint: describeProblem(fullCodeOf({ code, details })).hint,
    details,
    outcome: "none",
  });
}

export function notFound(message: string, hint: string): QuorateError {
  return new QuorateError<string>({ code: "QUORATE_NOT_FOUND", message, hint, outcome: "none" });
}

export function badRequest(message: string, details?: QuorateError["details"]): QuorateError {
  return requestError("QUORATE_REQUEST_INVALID", message, details);
}

/**
 * Returns true if the error has a `code` and `details` that the service can turn into problem
 * details. This covers command rejections, errors from `requestError` and all other Quorate errors.
 */
export function isRequestError(error: unknown): error is QuorateError {
  return isAnyQuorateError(error);
}

/** Returns a field from a QuorateError's `details`, or undefined if it isn't set. */
export function detailOf(error: unknown, name: string): unknown {
  return isAnyQuorateError(error) ? error.details[name] : undefined;
}

/** Returns the leader's ID and HTTP address, or null if either is unknown. */
export function leaderOf(
  service: Service,
  leaderId: string | undefined,
): { id: string; http: string } | null {
  const http = leaderId === undefined ? undefined : service.node.addresses.of(leaderId)?.http;
  return leaderId === undefined || http === undefined ? null : { id: leaderId, http };
}

/** Returns a URL's path and query string without decoding them. */
export function pathOf(url: string): string {
  return url.slice(url.indexOf("/", url.indexOf("://") + 3));
}

/**
 * Changes the outcome to `unknown` for an error thrown after a write, because `none` would promise
 * that the whole request had no effect.
 */
function afterWrite(error: QuorateError, { hasKey }: { readonly hasKey: boolean }): QuorateError {
  // Application errors have an unknown outcome by default, so we can't assume that their
  // `retryable` flag takes the earlier write into account.
  const invitesRetry = error.retryable && !Object.hasOwn(errorCatalogue, error.code);
  if (error.outcome === "unknown" && !invitesRetry) return error;
  const advice = hasKey
    ? "Once the cause is fixed, resend it with the same Idempotency-Key to finish its commands."
    : "Read the data to check before you retry.";
  const hint = `This request made a write that may have taken effect. ${advice}`;
  return copyError(error, { hint, retryable: false, outcome: "unknown" });
}
