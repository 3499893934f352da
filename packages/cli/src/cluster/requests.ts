// Requests to the administrative routes, which every node has: to the leader, or to one given node.
// The search for the leader is that of @quorate/client.

import { searchLeader } from "@quorate/client/internal";
import { clusterIdHeader } from "@quorate/client/protocol";
import { isQuorateError, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import { baseOf, type Cli } from "../program/cli.ts";
import { fetchFromAnyNode } from "./client.ts";
import {
  type Body,
  type JsonRequest,
  networkError,
  parseBody,
  problemOf,
  sendJson,
} from "./http.ts";
import { skipHungEndpoints } from "./hung-endpoints.ts";
import { pause } from "./pause.ts";

export type ClusterRequest = JsonRequest & {
  /** The remedy if the request may have taken effect. */
  readonly unknownOutcomeHint?: string;
};

type NodeRequest = { readonly endpoint: string; readonly path: string };

const MAX_REDIRECTS = 4;
/** The pause before a request that a node has rejected for the moment is retried. */
const PAUSE_MS = 150;
/** The time that the last attempt of a change gets. If it were aborted, its outcome is unknown. */
const LAST_ATTEMPT_MS = 1000;
/** A node that takes longer to report its status counts as unreachable. */
const STATUS_TIMEOUT_MS = 2000;
const MAX_RATE_LIMIT_PAUSES = 20;

/**
 * Sends a request to the cluster. Waits while there is no leader, and while another change is in
 * progress. A change that may have taken effect is never retried.
 *
 * Rejects with `QUORATE_CLUSTER_CHANGED` if an earlier response came from another cluster.
 */
export async function askCluster(
  cli: Cli,
  request: ClusterRequest,
  withinMs = cli.timeoutMs(),
): Promise<Body> {
  const deadlineMs = performance.now() + withinMs;
  const { clusterId } = cli;
  const headers = { ...request.headers, ...(clusterId && { [clusterIdHeader]: clusterId }) };
  const { method = "GET" } = request;
  const hasEffect = method !== "GET";
  const endpoints = hasEffect ? await skipHungEndpoints(cli) : cli.endpoints();
  const fetch = fetchFromAnyNode(cli, endpoints);
  const search = {
    name: `${method} ${request.path}`,
    endpoints,
    hasEffect,
    graceMs: hasEffect ? Math.min(withinMs, LAST_ATTEMPT_MS) : 0,
    attempt: (endpoint: string, signal: AbortSignal) =>
      sendJson(fetch, { ...request, headers, endpoint, signal }, MAX_REDIRECTS),
  };
  for (;;) {
    try {
      const timeoutMs = Math.max(1, deadlineMs - performance.now());
      const send = () => searchLeader({ ...search, timeoutMs });
      const response = await (hasEffect ? cli.change(send) : send());
      cli.clusterId ??= response.headers.get(clusterIdHeader) ?? undefined;
      return response.body;
    } catch (error) {
      if (!isQuorateError(error)) throw error;
      const mayRetry = error.retryable && error.outcome === "none";
      if (!mayRetry || performance.now() + PAUSE_MS >= deadlineMs) {
        throw withRemedy(error, { ...request, name: search.name });
      }
    }
    await pause(PAUSE_MS);
  }
}

/** Reads JSON from one node. Rejects with the error of the node, or with `QUORATE_UNREACHABLE`. */
export function askNode(cli: Cli, { endpoint, path }: NodeRequest): Promise<Body> {
  return retryWhileLimited(async () => {
    const signal = AbortSignal.timeout(STATUS_TIMEOUT_MS);
    const response = await sendJson(cli.fetch, { endpoint: baseOf(endpoint), path, signal }, 0);
    return response.body;
  });
}

/**
 * Resolves with the unread response of one node, if it has status 200 and `requiredHeader`. The
 * request must be safe to retry, because every error reports the outcome "none".
 */
export function openResponse(
  cli: Cli,
  request: NodeRequest & { readonly method?: "POST"; readonly timeoutMs: number },
  requiredHeader?: string,
): Promise<Response> {
  const { method = "GET", endpoint, path, timeoutMs } = request;
  const url = baseOf(endpoint) + path;
  return retryWhileLimited(async () => {
    const init = { method, signal: AbortSignal.timeout(timeoutMs) };
    const response = await cli.fetch(url, init).catch((cause: unknown) => {
      throw networkError(endpoint, cause, { hasEffect: false });
    });
    const isFromNode = requiredHeader === undefined || response.headers.has(requiredHeader);
    if (response.status === 200 && isFromNode) return response;
    const text = await response.text().catch(() => "");
    const problem = problemOf(parseBody(text) ?? {}, endpoint, response.status);
    const hint = problem.hint || "Check that the endpoint is the HTTP address of a Quorate node.";
    throw new QuorateError({ ...problem, hint, outcome: "none" });
  });
}

/** Retries a request for about 3 s while the node rejects it with `QUORATE_RATE_LIMITED`. */
async function retryWhileLimited<Result>(request: () => Promise<Result>): Promise<Result> {
  for (let pauses = 0; ; pauses += 1) {
    try {
      return await request();
    } catch (error) {
      const isLimited = isQuorateError(error) && error.code === "QUORATE_RATE_LIMITED";
      if (!isLimited || pauses === MAX_RATE_LIMIT_PAUSES) throw error;
    }
    await pause(PAUSE_MS);
  }
}

/** Replaces the hints of the client library, which are for programmers, by hints for operators. */
function withRemedy(error: QuorateError, request: ClusterRequest & { name: string }): QuorateError {
  const { code, message, details, cause } = error;
  const isSummaryOfAttempts = "attempts" in details;
  if (!isSummaryOfAttempts && code !== "QUORATE_UNREACHABLE") return error;
  if (error.outcome === "unknown") {
    return new QuorateError({
      code: "QUORATE_PROPOSAL_TIMEOUT",
      message: `${request.name} was sent, but its outcome is unknown: ${message}`,
      hint: request.unknownOutcomeHint ?? error.hint,
      outcome: "unknown",
      cause: error,
    });
  }
  if (!isQuorateError(cause) || cause.code !== code) return error;
  return copyError(error, { hint: cause.hint });
}
