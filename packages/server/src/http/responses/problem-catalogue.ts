// Maps error codes to HTTP statuses, and defines the titles and hints for HTTP-only codes.

import { descriptionOf, serviceHintOf } from "@quorate/contracts/internal";
import type { ContentfulStatusCode as Status } from "hono/utils/http-status";

/** The problem details fields that depend only on the error code. */
export type ProblemDescription = {
  /** A short summary that's the same for every occurrence of the error. */
  readonly title: string;
  readonly status: Status;
  /** How to fix the problem. Used when the error doesn't have its own hint. */
  readonly hint: string;
};

type Entry = Pick<ProblemDescription, "status"> & Partial<ProblemDescription>;

/** Describes an error that only occurs in the HTTP API. */
function entry(status: Status, title: string, hint: string): ProblemDescription {
  return { status, title, hint };
}

/**
 * Assigns a status to an error from `errorCatalogue`, optionally with a hint that mentions HTTP
 * headers or parameters.
 */
function known(status: Status, hint?: string): Entry {
  return hint === undefined ? { status } : { status, hint };
}

/**
 * Errors from `errorCatalogue` that aren't listed here fall back to the entry for their code
 * without the reason, and then to status 500.
 */
const entries: Readonly<Record<string, Entry>> = {
  QUORATE_NOT_LEADER: known(307),
  QUORATE_NO_LEADER: known(503),
  QUORATE_PROPOSAL_TIMEOUT: known(
    504,
    "Retry with the same Idempotency-Key, or read the data to check whether the write took effect.",
  ),
  QUORATE_PROPOSAL_DROPPED: known(503),
  QUORATE_READ_TIMEOUT: known(504, "Retry, or use `consistency=stale`."),
  QUORATE_ABORTED: known(504),
  QUORATE_UNAUTHENTICATED: known(401, "Send an `Authorization: Bearer TOKEN` header."),
  QUORATE_FORBIDDEN: known(403),
  "QUORATE_INTERNAL/authorize": known(503),
  QUORATE_RATE_LIMITED: known(429),
  QUORATE_BUSY: known(503),
  QUORATE_TOO_LARGE: known(
    413,
    "Request bodies are limited to 1 MiB, so split the value into smaller parts.",
  ),
  QUORATE_STORAGE_FAILED: known(503),
  QUORATE_STORAGE_FULL: known(503),
  QUORATE_STORAGE_LOST: known(503),
  QUORATE_CLOSED: known(503),
  QUORATE_PEER_UNREACHABLE: known(503),
  QUORATE_CLUSTER_MISMATCH: known(503),
  QUORATE_STORE_OUTDATED: known(503),
  QUORATE_WRITES_LOST: known(503),
  QUORATE_NOT_READY: entry(503, "The node is not ready", "See the `reasons` field for details."),
  // The route overrides this with 422 if the target isn't a voter or there are no other voters.
  QUORATE_TRANSFER_REJECTED: known(409),
  // Avoid 503, which clients retry automatically, because every transfer attempt makes the leader
  // reject writes for a while.
  QUORATE_TRANSFER_ABORTED: known(504),
  "QUORATE_CHANGE_REJECTED/wouldLoseQuorum": known(422),
  "QUORATE_CHANGE_REJECTED/listsTooFew": known(422),
  "QUORATE_CHANGE_REJECTED/noVotersLeft": known(422),
  "QUORATE_CHANGE_REJECTED/addressTooLong": known(422),
  "QUORATE_CHANGE_REJECTED/unknownServer": known(404),
  // The remaining reasons may be temporary, so report them as conflicts.
  QUORATE_CHANGE_REJECTED: known(409),
  // Use 503 rather than 504, because another node may be able to respond immediately.
  "QUORATE_MEMBER_BEHIND/minIndex": known(503),
  QUORATE_STALE_TOO_OLD: known(503, "Read from the leader, or increase `max_age_ms`."),

  QUORATE_NOT_FOUND: entry(404, "The resource was not found", "Check the name."),
  QUORATE_PRECONDITION: entry(
    412,
    "A precondition failed",
    "Read the current state, then decide whether to retry the request.",
  ),
  QUORATE_CLUSTER_CHANGED: known(412),
  QUORATE_LOCK_LOST: known(412),
  QUORATE_WAIT_TIMEOUT: known(409),
  QUORATE_CLOCK_AHEAD: known(422),
  QUORATE_JOB_BLOCKED: known(409),
  QUORATE_SQL_REJECTED: known(422),
  QUORATE_KEY_REUSED: known(
    422,
    "If this is a retry, resend the original request unchanged, or read the data back to see " +
      "whether it took effect. Unrelated requests must not share an Idempotency-Key.",
  ),
  // Use 507 rather than 503, because retrying later won't help.
  QUORATE_STATE_FULL: known(507),
  QUORATE_RELEASE_OUTDATED: known(503),
  QUORATE_MIGRATION_BLOCKED: known(409),
  // Use 500 rather than 503, because these errors persist until a fixed release is deployed.
  QUORATE_COMMAND_FAILED: known(500),
  QUORATE_POISON_COMMAND: known(500),
  QUORATE_STATE_CORRUPT: known(503),
  "QUORATE_TOO_LARGE/batch": known(413),
  QUORATE_CURSOR_EXPIRED: known(410),
  QUORATE_NOT_DEFINED: known(404),
  QUORATE_INPUT_INVALID: known(400),
  QUORATE_REQUEST_INVALID: entry(
    400,
    "The request is not valid",
    "The request had no effect. Fix it and try again.",
  ),
  "QUORATE_REQUEST_INVALID/json": entry(
    400,
    "The body is not valid JSON",
    "Send a single JSON object encoded as UTF-8.",
  ),
  "QUORATE_REQUEST_INVALID/name": entry(
    400,
    "The name is not valid",
    "Names must be 1 to 256 bytes of UTF-8, and percent-encoded in URLs.",
  ),
  "QUORATE_REQUEST_INVALID/idempotencyKey": entry(
    400,
    "The idempotency key is not valid",
    "Use 1 to 128 visible ASCII characters.",
  ),
  "QUORATE_REQUEST_INVALID/contentType": entry(
    415,
    "The content type is not supported",
    "Send an uncompressed body with the `content-type: application/json` header.",
  ),
  "QUORATE_REQUEST_INVALID/route": entry(
    404,
    "The route was not found",
    "See `GET /openapi.json` for a list of routes. If the service is mounted under a prefix, " +
      "strip the prefix before passing the request on. If a name or key contains a slash, encode " +
      "it as %2F. If you already did, a proxy has probably decoded it, so configure the proxy to " +
      "forward the path unchanged.",
  ),
  "QUORATE_REQUEST_INVALID/method": entry(
    405,
    "The method is not allowed",
    "Use one of the methods listed in the Allow header.",
  ),
  "QUORATE_REQUEST_INVALID/headersTooLarge": entry(
    431,
    "The URL and headers are too large",
    "Send a shorter URL or fewer headers, or increase `http.maxHeaderBytes`.",
  ),
  "QUORATE_REQUEST_INVALID/timeout": entry(
    408,
    "The request did not arrive in time",
    "Send the request without pausing, or increase `http.headersTimeoutMs` and " +
      "`http.requestTimeoutMs`.",
  ),
  QUORATE_INTERNAL: known(
    500,
    "Check the node's log for the exception. Its stack trace shows which route or middleware " +
      "threw it.",
  ),
};

/** The fallback for application-defined error codes, such as command rejections. */
const unlisted = entry(
  422,
  "The request was rejected",
  "The request had no effect. Fix it and try again.",
);

export const problemCodes: readonly string[] = Object.keys(entries);

/**
 * Returns the HTTP status, title and hint for a code returned by `fullCodeOf`. Codes that Quorate
 * doesn't define are assumed to come from the application, and get a generic description with
 * status 422.
 */
export function describeProblem(fullCode: string): ProblemDescription {
  const [code = ""] = fullCode.split("/");
  const described = descriptionOf(fullCode);
  const key = Object.hasOwn(entries, fullCode) ? fullCode : code;
  const own = Object.hasOwn(entries, key) ? entries[key] : undefined;
  if (described === undefined) return { ...unlisted, ...own };
  const hint = serviceHintOf(fullCode) ?? described.hint;
  return { status: 500, title: described.title, hint, ...own };
}

/** Returns the URI to use for the RFC 9457 `type` field. */
export function problemType(code: string): string {
  const name = code.replace(/^QUORATE_/, "");
  return `urn:quorate:error:${name.toLowerCase().replaceAll("_", "-")}`;
}
