// Successful answers and their headers.

import type { Consistency, LogPosition } from "@quorate/node";

/**
 * Headers of an answer that arrives in parts. Without them a reverse proxy collects the parts, or compresses them, and
 * sends the first ones late or never.
 */
export const streamHeaders: Readonly<Record<string, string>> = {
  "cache-control": "no-store, no-transform",
  "x-accel-buffering": "no",
};

/** Facts in the headers of a successful response. */
export type AnswerFacts = {
  readonly position: LogPosition;
  readonly consistency: Consistency;
  /** Only for stale reads: time since the node last had contact to a leader. */
  readonly ageMs?: number | undefined;
};

/** Returns the response to a leadership transfer, with the new leader. */
export function transferAnswer(
  leader: { readonly id: string; readonly http: string },
  position: LogPosition,
): Response {
  const { id, http } = leader;
  return jsonAnswer({ leader: { id, http }, term: position.term }, { position, consistency: "stale" });
}

/** A success with a JSON object. */
export function jsonAnswer(
  body: object,
  facts: AnswerFacts,
  {
    status = 200,
    headers = {},
  }: { readonly status?: number; readonly headers?: Readonly<Record<string, string>> } = {},
): Response {
  const all = Object.assign(headersOf(facts), { "content-type": "application/json" }, headers);
  return new Response(JSON.stringify(body), { status, headers: all });
}

/** A success without a body. */
export function emptyAnswer(facts: AnswerFacts, headers: Readonly<Record<string, string>>): Response {
  return new Response(null, { status: 204, headers: { ...headersOf(facts), ...headers } });
}

function headersOf({ position, consistency, ageMs }: AnswerFacts): Record<string, string> {
  return {
    "raft-index": String(position.index),
    "raft-term": String(position.term),
    "raft-consistency": consistency,
    "cache-control": "no-store",
    ...(ageMs !== undefined && { "raft-age-ms": String(Math.round(ageMs)) }),
  };
}
