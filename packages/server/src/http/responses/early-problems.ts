// Problems of requests that do not reach the handler: no node is asked, so leader, term and node are not known.

import type { ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { codeOf } from "@quorate/contracts";
import { problemHeaders } from "./problem.ts";
import { describeProblem, problemType } from "./problem-catalogue.ts";

/** A client that has got its last answer has so long to read it and to close the connection. In ms. */
const lingerMs = 1000;
const clientErrorCodes: Readonly<Record<string, string>> = {
  HPE_HEADER_OVERFLOW: "QUORATE_HEADERS_TOO_LARGE",
  ERR_HTTP_REQUEST_TIMEOUT: "QUORATE_REQUEST_TIMEOUT",
};

/** The problem as an answer of a handler. */
export function earlyProblem(code: string, detail: string): Response {
  return new Response(problemText(code, detail), {
    status: describeProblem(code).status,
    headers: problemHeaders,
  });
}

/** Sends the problem in the place of an answer of the handler. */
export function sendProblem(outgoing: ServerResponse, code: string, detail: string): void {
  const text = problemText(code, detail);
  const headers = {
    ...problemHeaders,
    "retry-after": "1",
    "content-length": Buffer.byteLength(text),
  };
  outgoing.writeHead(describeProblem(code).status, headers).end(text);
}

/** Answers bytes that are no request, and ends their connection also if the client does not. */
export function answerClientError(error: Error, socket: Duplex): void {
  if (codeOf(error) === "ECONNRESET" || !socket.writable) return void socket.destroy();
  const code = clientErrorCodes[codeOf(error) ?? ""] ?? "QUORATE_REQUEST_INVALID";
  // The parser's own explanation, such as "Invalid character in Content-Length".
  const reason = "reason" in error && typeof error.reason === "string" ? `: ${error.reason}` : "";
  endWithProblem(socket, code, `${describeProblem(code).title}${reason}.`);
}

/** Sends the problem in the place of all responses that the client still expects, and ends the connection. */
export function endWithProblem(socket: Duplex, code: string, detail: string): void {
  const { status, title } = describeProblem(code);
  const body = problemText(code, detail);
  // The rest of the request is not read.
  socket.pause();
  socket.end(
    `HTTP/1.1 ${status} ${title}\r\nconnection: close\r\n` +
      `content-type: application/problem+json\r\ncontent-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`,
  );
  setTimeout(() => socket.destroy(), lingerMs).unref();
}

function problemText(code: string, detail: string): string {
  const { title, status, hint } = describeProblem(code);
  const retryable = status === 503 || status === 408;
  const outcome = code === "QUORATE_INTERNAL" ? "unknown" : "none";
  const notKnown = { instance: null, leader: null, term: null, node: null };
  return JSON.stringify({
    type: problemType(code),
    title,
    status,
    detail,
    code,
    hint,
    retryable,
    outcome,
    ...notKnown,
  });
}
