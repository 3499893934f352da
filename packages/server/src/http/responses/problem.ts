// Turns errors into problem details (RFC 9457), with the fields that every Quorate error has.

import { clientPath } from "@quorate/client/protocol";
import { errorCatalogue, fullCodeOf, QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { copyError } from "@quorate/contracts/internal";
import { withRemoval } from "@quorate/raft/internal";
import type { Context } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { clusterHeaderOf } from "../../node/expected-cluster.ts";
import { findScope } from "../context.ts";
import type { Service } from "../service.ts";
import { sendJson } from "./success.ts";
import { describeProblem, problemType } from "./problem-catalogue.ts";

/** Overrides for the response to one error. */
export type ProblemOptions = {
  /** Replaces the status in the catalogue. */
  readonly status?: ContentfulStatusCode;
  /** Replaces the hint of the error. */
  readonly hint?: string;
  readonly headers?: Readonly<Record<string, string>>;
};

export const problemHeaders = {
  "content-type": "application/problem+json",
  "cache-control": "no-store",
} as const;

/** Browsers, proxies and HTTP libraries retry a request after these statuses. */
const retriedStatuses: ReadonlySet<number> = new Set([307, 308, 408, 421, 429, 503]);

/** Returns the problem for any error. An error without a code is reported as a defect. */
export function problemResponse(
  c: Context,
  service: Service,
  error: unknown,
  options: ProblemOptions = {},
): Response {
  const known = asQuorateError(error);
  if (known === undefined) service.onDefect(error);
  const scope = findScope(c);
  const thrown = known ?? unexpectedException();
  const failure = scope?.writes.mayHaveEffect === true ? afterWrite(thrown) : thrown;
  if (scope !== undefined) {
    scope.errorWithoutEffect = failure.outcome === "none" ? failure : undefined;
  }
  const entry = describeProblem(fullCodeOf(failure));
  const isMisleading = failure.outcome === "unknown" && impliesNoEffect(c, entry.status);
  const usualStatus = isMisleading ? 504 : entry.status;
  const status = options.status ?? usualStatus;
  const { leaderId, term } = service.node.raft.currentStatus();
  // A client without credentials learns nothing about the cluster.
  const isAuthenticated = scope !== undefined;
  const { monitor, raft } = service.node;
  const named = isAuthenticated ? monitor.names.inError(withRemoval(failure, raft)) : failure;
  const body = {
    ...failure.details,
    type: problemType(failure.code),
    title: entry.title,
    status,
    detail: publicMessageOf(named),
    instance: pathOf(c.req.url),
    code: failure.code,
    hint: options.hint ?? (named.hint === "" ? entry.hint : named.hint),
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
  if (status === 503 || status === 429) headers["retry-after"] = "1";
  // RFC 9110 12.5.3: this header distinguishes a rejected coding from a rejected media type.
  if (status === 415 && "contentEncoding" in failure.details) {
    headers["accept-encoding"] = "identity";
  }
  return sendJson(c, body, { status, headers });
}

/** Returns true if a client concludes from this status alone that it may retry its request. */
export function impliesNoEffect(c: Context, status: number): boolean {
  // `@quorate/client` treats every 4xx as a rejection of its request.
  if (c.req.path === clientPath && status >= 400 && status < 500) return true;
  return retriedStatuses.has(status);
}

/** Returns the fields of a problem that describe one rejected command of a batch. */
export function rejectionFields(error: QuorateError): object {
  checkArgument(schema.object({ code: schema.string, details: schema.anyObject }), "error", error);
  const { code, details } = error;
  const { status } = describeProblem(fullCodeOf(error));
  return { ...details, status, code, detail: publicMessageOf(error) };
}

/** The text of an exception may contain data that the caller must not see. The node logs it. */
function publicMessageOf({ code, message, details }: QuorateError): string {
  switch (fullCodeOf({ code, details })) {
    case "QUORATE_COMMAND_FAILED":
      return `The command ${String(details["path"])} threw an error. The leader's log has it.`;
    case "QUORATE_COMMAND_FAILED/onRestore":
      return "onRestore threw an error, so writes are rejected. The leader's log has it.";
    default:
      return message;
  }
}

/**
 * Returns an error for a handler to throw. Its code determines the status, and its `details` become
 * fields of the problem.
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

/**
 * Returns true for an error with a `code` and `details`, which the service turns into a problem:
 * the rejection of a command, a result of `requestError`, or any error of Quorate.
 */
export function isRequestError(error: unknown): error is QuorateError {
  return asQuorateError(error) !== undefined;
}

/** Returns a field of the `details` of a QuorateError; undefined if it is absent. */
export function detailOf(error: unknown, name: string): unknown {
  return asQuorateError(error)?.details[name];
}

/** Returns the leader with its HTTP address, or null if either is unknown. */
export function leaderOf(
  service: Service,
  leaderId: string | undefined,
): { id: string; http: string } | null {
  const http = leaderId === undefined ? undefined : service.node.addresses.of(leaderId)?.http;
  return leaderId === undefined || http === undefined ? null : { id: leaderId, http };
}

/** Returns the path and the query of a URL, without decoding them. */
export function pathOf(url: string): string {
  return url.slice(url.indexOf("/", url.indexOf("://") + 3));
}

/** Also accepts an error from another copy of `@quorate/contracts`, where `instanceof` fails. */
function asQuorateError(error: unknown): QuorateError | undefined {
  if (error instanceof QuorateError) return error;
  const isCopy =
    error instanceof Error &&
    error.name === "QuorateError" &&
    "code" in error &&
    "outcome" in error;
  return isCopy ? (error as QuorateError) : undefined; // same name and fields
}

/** The outcome `none` promises that the whole request has had no effect. */
function afterWrite(error: QuorateError): QuorateError {
  // An application's error is unknown by default, so its `retryable` does not allow for the write.
  const invitesRetry = error.retryable && !Object.hasOwn(errorCatalogue, error.code);
  if (error.outcome === "unknown" && !invitesRetry) return error;
  const hint = "A write of this request may have taken effect. Read back before you retry.";
  return copyError(error, { hint, retryable: false, outcome: "unknown" });
}

/** The exception may come from the application or from Quorate, so the text blames neither. */
function unexpectedException(): QuorateError {
  const message = "The request has failed with an unexpected exception.";
  return new QuorateError({ code: "QUORATE_INTERNAL", message, hint: "", outcome: "unknown" });
}
