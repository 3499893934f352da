// The responses to calls: successes with their headers, and for failures a problem or the way to the leader.

import { clusterIdHeader } from "@quorate/client/internal";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { Consistency, LogPosition } from "@quorate/node";
import type { Service } from "../service.ts";
import { responseOf, type ResponseParts } from "../listener/lazy-response.ts";
import { detailOf, leaderOf, pathOf, problemParts } from "./problem.ts";
import { refusesRedirect } from "../requests/parameters.ts";

type HeaderValues = Readonly<Record<string, string>>;

/**
 * Headers of an answer that arrives in parts. Without them a reverse proxy collects the parts, or compresses them, and
 * sends the first ones late or never.
 */
export const streamHeaders: HeaderValues = {
  "cache-control": "no-store, no-transform",
  "x-accel-buffering": "no",
};

/** Facts in the headers of a successful response. */
export type AnswerFacts = {
  /** The cluster whose log has this position; undefined while the node belongs to none. */
  readonly clusterId: string | undefined;
  readonly position: LogPosition;
  readonly consistency: Consistency;
  /** Only for stale reads: time since the node last had contact to a leader. */
  readonly ageMs?: number | undefined;
};

/** Returns a success with a JSON object. */
export function jsonAnswer(...content: Parameters<typeof jsonParts>): Response {
  return responseOf(jsonParts(...content));
}

/** Returns the parts of a success with a JSON object. */
export function jsonParts(
  body: object,
  facts: AnswerFacts,
  { status = 200, headers }: { readonly status?: number; readonly headers?: HeaderValues } = {},
): ResponseParts {
  const own = headersOf(facts);
  own["content-type"] = "application/json";
  return { status, headers: Object.assign(own, headers), text: JSON.stringify(body) };
}

/** Returns the headers of every success. */
export function headersOf(facts: AnswerFacts): Record<string, string> {
  const { clusterId, position, consistency, ageMs } = facts;
  const headers: Record<string, string> = {
    "raft-index": String(position.index),
    "raft-term": String(position.term),
    "raft-consistency": consistency,
    "cache-control": "no-store",
  };
  if (clusterId !== undefined) headers[clusterIdHeader] = clusterId;
  if (ageMs !== undefined) headers["raft-age-ms"] = String(Math.round(ageMs));
  return headers;
}

/** Returns the way to the leader if the call has to be repeated there, else the problem. */
export function failureParts(
  service: Service,
  request: Request,
  error: unknown,
  headers: HeaderValues,
): ResponseParts {
  const { url } = request;
  if (codeOf(error) !== "QUORATE_NOT_LEADER") return problemParts(service, url, error, { headers });
  const { id: nodeId, raft } = service.node;
  const { role, term, leaderId: knownId } = raft.currentStatus();
  const namedId = detailOf(error, "leaderId");
  const leaderId = typeof namedId === "string" ? namedId : knownId;
  const leader = leaderOf(service, leaderId);
  if (leader === null && leaderId !== undefined) {
    const message = `${leaderId} leads, but ${nodeId} does not know the address of its HTTP interface.`;
    const hint =
      "Add the address http of every member to the members, or send the request to the leader.";
    return problemParts(
      service,
      url,
      new QuorateError({ code: "QUORATE_NO_LEADER", message, hint }),
    );
  }
  // This node may have become the leader in the meantime: a redirect to itself would be a loop.
  if (leader === null || leader.id === nodeId) {
    const message = `${nodeId} knows no leader in term ${term}.`;
    const hint =
      "Retry after a moment. If the error persists, check that a majority of the nodes is running.";
    const noLeader = new QuorateError({
      code: "QUORATE_NO_LEADER",
      message,
      hint,
      retryable: true,
    });
    return problemParts(service, url, noLeader);
  }
  const message = `${nodeId} is a ${role} in term ${term}; the leader is ${leader.id} at ${leader.http}.`;
  const hint = "Follow the Location header.";
  const notLeader = new QuorateError({
    code: "QUORATE_NOT_LEADER",
    message,
    hint,
    retryable: true,
  });
  return problemParts(service, url, notLeader, {
    status: refusesRedirect(request) ? 421 : 307,
    headers: { location: leader.http + pathOf(url), "raft-leader": leader.id },
  });
}
