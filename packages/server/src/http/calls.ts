// From HTTP to the node and back: reads at all levels, and the way to the leader.

import { codeOf, QuorateError } from "@quorate/contracts";
import type { Call } from "@quorate/state";
import type { Service } from "../service-node.ts";
import type { AnswerFacts } from "./answers.ts";
import { detailOf, leaderOf, pathOf, problemResponse } from "./problem.ts";
import { readRequestOf, refusesRedirect } from "./request-headers.ts";

/** Reads at the level that the request asks for. */
export async function read(
  service: Service,
  request: Request,
  query: Call,
): Promise<{ readonly answer: unknown; readonly facts: AnswerFacts }> {
  const options = readRequestOf(request);
  // Without a valid lease, the node answers a lease read as linearizable and returns that level.
  const { answer, index, term, consistency } = await service.node.query(query, options);
  const ageMs = options.consistency === "stale" ? service.node.currentStatus().stateAgeMs : undefined;
  return { answer, facts: { position: { index, term }, consistency, ageMs } };
}

/** The answer for a failed call: the way to the leader if there is one, else a problem. */
export function failureResponse(
  service: Service,
  request: Request,
  error: unknown,
  headers: Readonly<Record<string, string>> = {},
): Response {
  if (codeOf(error) !== "QUORATE_NOT_LEADER") return problemResponse(service, request.url, error, { headers });
  const named = detailOf(error, "leaderId");
  const leaderId = typeof named === "string" ? named : service.node.currentStatus().leaderId;
  const leader = leaderOf(service, leaderId);
  if (leader === null && leaderId !== undefined)
    return problemResponse(service, request.url, unknownAddress(service, leaderId));
  // This node may have become the leader in the meantime: a redirect to itself would be a loop.
  if (leader === null || leader.id === service.nodeId) return problemResponse(service, request.url, noLeader(service));
  return problemResponse(service, request.url, notLeader(service, leader), {
    status: refusesRedirect(request) ? 421 : 307,
    headers: { location: leader.http + pathOf(request.url), "raft-leader": leader.id },
  });
}

function notLeader(service: Service, leader: { readonly id: string; readonly http: string }): QuorateError {
  const { role, term } = service.node.currentStatus();
  return new QuorateError({
    code: "QUORATE_NOT_LEADER",
    message: `${service.nodeId} is a ${role} in term ${term}; the leader is ${leader.id} at ${leader.http}.`,
    hint: "Follow the Location header.",
    retryable: true,
  });
}

function unknownAddress(service: Service, leaderId: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_NO_LEADER",
    message: `${leaderId} leads, but ${service.nodeId} does not know the address of its HTTP interface.`,
    hint: "Add the address http of every member to the members, or send the request to the leader.",
  });
}

function noLeader(service: Service): QuorateError {
  const { term } = service.node.currentStatus();
  return new QuorateError({
    code: "QUORATE_NO_LEADER",
    message: `${service.nodeId} knows no leader in term ${term}.`,
    hint: "Retry after a moment. If the error persists, check that a majority of the nodes is running.",
    retryable: true,
  });
}
