// Answers `/livez` on behalf of a node whose thread is blocked by a SQL statement. Otherwise a
// liveness probe would kill the node in the middle of a long migration.
//
// Another thread watches the node and writes an HTTP status code to the first element of the
// `liveness` array:
//
//   0     no statement is running, so only the node itself can show that it's alive
//   200   a statement is running and is within its time limit
//   503   a statement has exceeded its time limit, so a restart would help

import { earlyProblem } from "../responses/early-problems.ts";
import { jsonLine } from "../responses/format.ts";

const POLL_MS = 100;
const headers = { "content-type": "application/json", "cache-control": "no-store" };

export function isLivenessProbe({ method, url }: Request): boolean {
  return (method === "GET" || method === "HEAD") && new URL(url).pathname === "/livez";
}

/** Resolves with the node's own response, unless a statement keeps the node from sending one. */
export async function probeResponse(
  own: Promise<Response>,
  liveness: Int32Array,
): Promise<Response> {
  const substitute = Promise.withResolvers<Response>();
  // Keep polling, because a statement may start after the request has been sent to the node.
  const timer = setInterval(() => {
    const status = Atomics.load(liveness, 0);
    if (status !== 0) substitute.resolve(responseWith(status));
  }, POLL_MS);
  try {
    return await Promise.race([own, substitute.promise]);
  } finally {
    clearInterval(timer);
  }
}

function responseWith(status: number): Response {
  if (status === 200) return new Response(jsonLine({ status: "ok" }), { headers });
  const detail = "A statement has been running for longer than `statementHangMs`.";
  return earlyProblem("QUORATE_NOT_READY", detail);
}
