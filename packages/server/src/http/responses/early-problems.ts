// Problems for requests that are rejected before authentication, or before they reach the Hono app.
// They have no information about the cluster: `leader`, `term` and `node` are null.
//
// These problems do not pass `settleOutcome`. A route throws `requestError` instead, because a
// middleware may already have written.

import type { ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { codeOf, fullCodeOf } from "@quorate/contracts";
import { problemHeaders } from "./problem.ts";
import { describeProblem, problemType } from "./problem-catalogue.ts";
import { jsonLine } from "./success.ts";

/** The time that a client has to read its last response and to close the connection. */
const LINGER_MS = 1000;
const clientErrorReasons: Readonly<Record<string, string>> = {
  HPE_HEADER_OVERFLOW: "headersTooLarge",
  ERR_HTTP_REQUEST_TIMEOUT: "timeout",
};

type Details = { readonly reason?: string | undefined };

export function earlyProblem(code: string, detail: string, details: Details = {}): Response {
  return new Response(problemText(code, detail, details), {
    status: describeProblem(fullCodeOf({ code, details })).status,
    headers: problemHeaders,
  });
}

/** Sends a problem for a request that is not passed to the Hono app. */
export function sendProblem(outgoing: ServerResponse, code: string, detail: string): void {
  const text = problemText(code, detail);
  const headers = {
    ...problemHeaders,
    "retry-after": "1",
    "content-length": Buffer.byteLength(text),
  };
  outgoing.writeHead(describeProblem(code).status, headers).end(text);
}

/**
 * Responds to bytes that are not valid HTTP, and closes the connection even if the client does not.
 */
export function respondToClientError(error: Error, socket: Duplex): void {
  if (codeOf(error) === "ECONNRESET" || !socket.writable) {
    socket.destroy();
    return;
  }
  const code = "QUORATE_REQUEST_INVALID";
  const details = { reason: clientErrorReasons[codeOf(error) ?? ""] };
  const { title } = describeProblem(fullCodeOf({ code, details }));
  // The parser's own explanation, such as "Invalid character in Content-Length".
  const cause = "reason" in error && typeof error.reason === "string" ? `: ${error.reason}` : "";
  endWithProblem(socket, code, `${title}${cause}.`, details);
}

/**
 * Sends one problem instead of all responses that the client still expects, and closes the
 * connection.
 */
export function endWithProblem(
  socket: Duplex,
  code: string,
  detail: string,
  details: Details = {},
): void {
  const { status, title } = describeProblem(fullCodeOf({ code, details }));
  const body = problemText(code, detail, details);
  // The rest of the request is not read.
  socket.pause();
  const lines = [
    `HTTP/1.1 ${status} ${title}`,
    "connection: close",
    "content-type: application/problem+json",
    `content-length: ${Buffer.byteLength(body)}`,
    "",
    body,
  ];
  socket.end(lines.join("\r\n"));
  setTimeout(() => socket.destroy(), LINGER_MS).unref();
}

function problemText(code: string, detail: string, details: Details = {}): string {
  const { title, status, hint } = describeProblem(fullCodeOf({ code, details }));
  const retryable = status === 503 || status === 408;
  const outcome = code === "QUORATE_INTERNAL" ? "unknown" : "none";
  const notKnown = { instance: null, leader: null, term: null, node: null };
  return jsonLine({
    type: problemType(code),
    title,
    status,
    detail,
    code,
    ...details,
    hint,
    retryable,
    outcome,
    ...notKnown,
  });
}
