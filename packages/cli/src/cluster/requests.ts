// Sends requests to the admin routes that every node serves, either to whichever node responds or
// to a specific one. The retry logic is shared with @quorate/client.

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
import { firstToFinish, repeatForBalancer } from "./hedge.ts";
import { skipHungEndpoints } from "./hung-endpoints.ts";
import { pause } from "./pause.ts";

export type ClusterRequest = JsonRequest & {
  /** The hint to show if it's unknown whether the request took effect. */
  readonly unknownOutcomeHint?: string;
};

type NodeRequest = {
  readonly endpoint: string;
  readonly path: string;
  readonly signal?: AbortSignal;
};

/** How long to wait before retrying a request that a node has temporarily rejected. */
const PAUSE_MS = 150;
/**
 * The time allowed for the final attempt at a change, since aborting it would leave the outcome
 * unknown.
 */
const LAST_ATTEMPT_MS = 1000;
/** A node that takes longer than this to report its status is considered unreachable. */
const STATUS_TIMEOUT_MS = 2000;
const MAX_LEADER_WAIT_MS = 5000;
const MAX_RATE_LIMIT_PAUSES = 20;

/**
 * Sends a request to the cluster, retrying while there's no leader or another change is in
 * progress. A change that may already have taken effect is never retried.
 *
 * Rejects with `QUORATE_CLUSTER_CHANGED` if an earlier response came from a different cluster.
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
    attempt: (endpoint: string, signal: AbortSignal) => {
      const send = (hedged: AbortSignal) =>
        sendJson(fetch, {
          ...request,
          headers,
          endpoint,
          signal: AbortSignal.any([signal, hedged]),
        });
      return hasEffect ? send(signal) : firstToFinish(repeatForBalancer(cli, send));
    },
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
        throw withHint(error, { ...request, name: search.name });
      }
    }
    await pause(PAUSE_MS);
  }
}

/**
 * Returns the query parameter that limits how long a node waits for a leader. The node has to give
 * up before the command does, or a cluster without a leader would be reported as unreachable.
 */
export function maxWaitParameter(withinMs: number): string {
  return `max_wait_ms=${Math.min(Math.ceil(withinMs / 2), MAX_LEADER_WAIT_MS)}`;
}

/** Fetches JSON from a single node. Rejects with the node's own error or `QUORATE_UNREACHABLE`. */
export function askNode(cli: Cli, { endpoint, path, signal }: NodeRequest): Promise<Body> {
  // Don't reuse the connection, or a load balancer would send every retry to the same node.
  const request = { endpoint: baseOf(endpoint), path, headers: { connection: "close" } };
  return retryWhileLimited(async () => {
    const deadline = withTimeout(signal, STATUS_TIMEOUT_MS);
    const response = await sendJson(cli.fetch, { ...request, signal: deadline });
    return response.body;
  });
}

/**
 * Sends a request to a single node and returns the unread response, provided it has status 200 and
 * includes `requiredHeader`. The request must be safe to retry, because every error is reported
 * with outcome "none".
 */
export function openResponse(
  cli: Cli,
  request: NodeRequest & { readonly method?: "POST"; readonly timeoutMs: number },
  requiredHeader?: string,
): Promise<Response> {
  const { method = "GET", endpoint, path, timeoutMs, signal } = request;
  const url = baseOf(endpoint) + path;
  return retryWhileLimited(async () => {
    const init = { method, signal: withTimeout(signal, timeoutMs) };
    const response = await cli.fetch(url, init).catch((cause: unknown) => {
      throw networkError(endpoint, cause, { hasEffect: false });
    });
    const isFromNode = requiredHeader === undefined || response.headers.has(requiredHeader);
    if (response.status === 200 && isFromNode) return response;
    const text = await response.text().catch(() => "");
    const problem = problemOf(parseBody(text) ?? {}, endpoint, response.status);
    throw new QuorateError({ ...problem, outcome: "none" });
  });
}

function withTimeout(signal: AbortSignal | undefined, timeoutMs: number): AbortSignal {
  const timeout = AbortSignal.timeout(timeoutMs);
  return signal === undefined ? timeout : AbortSignal.any([signal, timeout]);
}

/**
 * Retries a request for about 3 seconds if the node keeps rejecting it with `QUORATE_RATE_LIMITED`.
 */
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

/**
 * Replaces the client library's hints, which are aimed at programmers, with hints for operators.
 */
function withHint(error: QuorateError, request: ClusterRequest & { name: string }): QuorateError {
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
