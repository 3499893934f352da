// Builds problem details for requests that are rejected before they're authenticated or before they
// reach the Hono app. To avoid revealing anything about the cluster, `leader`, `term` and `node`
// are null.
//
// These responses bypass `settleOutcome`, so routes should throw `requestError` instead, in case
// middleware has already made a write.

import type { ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { codeOf, fullCodeOf } from "@quorate/contracts";
import { shortenText } from "@quorate/contracts/internal";
import { temporaryStatuses, willReconnect } from "../streams/reconnection.ts";
import { jsonLine, problemHeaders } from "./format.ts";
import { describeProblem, problemType } from "./problem-catalogue.ts";
import { eventStreamHeaders } from "./success.ts";

/** How long to give a client to read the final response and close the connection. */
const LINGER_MS = 1000;
const clientErrorReasons: Readonly<Record<string, string>> = {
  HPE_HEADER_OVERFLOW: "headersTooLarge",
  ERR_HTTP_REQUEST_TIMEOUT: "timeout",
};

type Details = { readonly reason?: string | undefined };

export function earlyProblem(code: string, detail: string, details: Details = {}): Response {
  const { status, text } = problemOf(code, detail, details);
  return new Response(text, { status, headers: problemHeaders });
}

/** Sends an error response for a request that won't be passed to the Hono app. */
export function sendProblem(outgoing: ServerResponse, code: string, detail: string): void {
  const { method, headers: sent } = outgoing.req;
  const header = (name: string): string | undefined => sent[name]?.toString();
  const { status, text } = problemOf(code, detail);
  const mayResume = method === "GET" && temporaryStatuses.has(status);
  if (mayResume && willReconnect(header, { isStreamRoute: false })) {
    outgoing.writeHead(200, { ...eventStreamHeaders, "content-length": 0 }).end();
    return;
  }
  const headers = {
    ...problemHeaders,
    "retry-after": "1",
    "content-length": Buffer.byteLength(text),
  };
  outgoing.writeHead(status, headers).end(text);
}

/**
 * Responds to malformed HTTP and closes the connection, even if the client tries to keep it open.
 */
export function respondToClientError(error: Error, socket: Duplex): void {
  if (codeOf(error) === "ECONNRESET" || !socket.writable) {
    socket.destroy();
    return;
  }
  const code = "QUORATE_REQUEST_INVALID";
  const details = { reason: clientErrorReasons[codeOf(error) ?? ""] };
  const { title } = describeProblem(fullCodeOf({ code, details }));
  // Include the HTTP parser's explanation, such as "Invalid character in Content-Length".
  const cause = "reason" in error && typeof error.reason === "string" ? `: ${error.reason}` : "";
  endWithProblem(socket, code, `${title}${cause}.`, details);
}

/**
 * Sends a single error response in place of all outstanding responses, and then closes the
 * connection.
 */
export function endWithProblem(
  socket: Duplex,
  code: string,
  detail: string,
  details: Details = {},
): void {
  const { status, title, text } = problemOf(code, detail, details);
  // Don't read the rest of the request.
  socket.pause();
  const lines = [
    `HTTP/1.1 ${status} ${title}`,
    "connection: close",
    "content-type: application/problem+json",
    `content-length: ${Buffer.byteLength(text)}`,
    "",
    text,
  ];
  socket.end(lines.join("\r\n"));
  setTimeout(() => socket.destroy(), LINGER_MS).unref();
}

function problemOf(code: string, detail: string, details: Details = {}) {
  const { title, status, hint } = describeProblem(fullCodeOf({ code, details }));
  const retryable = status === 503 || status === 408;
  const outcome = code === "QUORATE_INTERNAL" ? "unknown" : "none";
  const standard = { type: problemType(code), title, status, detail: shortenText(detail) };
  const notKnown = { instance: null, leader: null, term: null, node: null };
  const text = jsonLine({ ...standard, code, ...details, hint, retryable, outcome, ...notKnown });
  return { status, title, text };
}
