// Sends requests to the leader, or to any node that answers. A request that may have taken effect
// is repeated only if it has an idempotency key, and only while the nodes recognize that key.

import { setTimeout as pause } from "node:timers/promises";
import { clusterIdHeader, keyWindowIn, wasNotSent } from "@quorate/client/internal";
import { codeOf, type ErrorFacts, QuorateError } from "@quorate/contracts";
import type { State } from "@quorate/state";
import { type Cli, systemCodeOf, UsageError } from "../program/cli.ts";

export type ClusterRequest = {
  /** Default: GET. */
  readonly method?: "POST" | "PUT" | "PATCH" | "DELETE";
  readonly path: string;
  readonly body?: object | undefined;
  readonly headers?: Readonly<Record<string, string>>;
  /** The remedy if the outcome is unknown. Default: repeat it with its idempotency key, or read back. */
  readonly unknownOutcomeHint?: string;
};

/** The members of a JSON object. */
export type Body = Readonly<Record<string, unknown>>;
/** `endpoint` is the node that has answered, after all redirects. */
type Answer = { readonly body: Body; readonly headers: Headers; readonly endpoint: string };
/** `withinMs` is the whole time of the request, which ends at `deadline`. */
type Turns = {
  readonly endpoints: readonly string[];
  readonly deadline: number;
  readonly withinMs: number;
  /** For a write with an idempotency key: how long the nodes recognize it. */
  readonly keyWindowMs?: number;
};
type Attempt = ClusterRequest & { readonly endpoint: string; readonly timeoutMs: number };

/** How long a node may take in the first round. Each further round doubles it: a suspended node must not use up the time. */
const firstAttemptMs = 1000;
/** A node that takes longer to report about itself counts as unreachable. */
const answerWithinMs = 2000;
/** A read that only a leader with a majority answers. */
const leaderRead: ClusterRequest = { path: "/v1/cluster/members" };
const pauseMs = 150;
const maxRedirects = 4;
const maxRateLimitPauses = 20;
/** The state gives these answers. An earlier attempt with the same key has had the same answer. */
const verdicts: ReadonlySet<string> = new Set([
  "QUORATE_PRECONDITION",
  "QUORATE_NOT_FOUND",
  "QUORATE_COUNTER_RANGE",
  "QUORATE_KEY_REUSED",
  "QUORATE_STATE_FULL",
  "QUORATE_COMMAND_FAILED",
  "QUORATE_COMMAND_ABANDONED",
]);
/** The errors of an attempt that no node has answered. */
const silences: ReadonlySet<string> = new Set(["QUORATE_UNREACHABLE", "QUORATE_ANSWER_INVALID"]);
/** The default of the nodes. It applies if a proxy has removed the header with the window. */
const defaultKeyWindowMs = 60_000;

/**
 * Sends the request until it is answered. Waits while there is no leader, or while another change
 * is in progress. Rejects with `QUORATE_CLUSTER_CHANGED` if a node belongs to another cluster than
 * the one that has answered this command before.
 */
export async function askCluster(
  cli: Cli,
  request: ClusterRequest,
  withinMs = cli.timeoutMs(),
): Promise<Answer> {
  const deadline = performance.now() + withinMs;
  const endpoints = cli.endpoints().map(baseOf);
  const turns = { endpoints, deadline, withinMs };
  const isRepeatableWrite = request.method !== undefined && isRepeatable(request);
  if (!isRepeatableWrite) return askInTurn(cli, request, turns);
  // Without the id, one cluster could execute the first attempt, and its successor the second.
  const leader = await askInTurn(cli, leaderRead, turns);
  const leaderFirst = [...new Set([leader.endpoint, ...endpoints])];
  const keyWindowMs = keyWindowIn(leader.headers) ?? defaultKeyWindowMs;
  return askInTurn(cli, request, { ...turns, endpoints: leaderFirst, keyWindowMs });
}

/** Asks one endpoint after the other until the deadline, and keeps the id of the first answer. */
async function askInTurn(
  cli: Cli,
  given: ClusterRequest,
  { endpoints, deadline, withinMs, keyWindowMs = Infinity }: Turns,
): Promise<Answer> {
  const { clusterId } = cli;
  const headers = { ...given.headers, ...(clusterId && { [clusterIdHeader]: clusterId }) };
  let request: ClusterRequest = { ...given, headers };
  cli.isWriting ||= request.method !== undefined;
  // A write that is aborted in flight has an unknown outcome. So even the last attempt gets enough
  // time for an answer such as "no leader".
  const minAttemptMs = request.method === undefined ? 0 : Math.min(withinMs, firstAttemptMs);
  let last: QuorateError | undefined;
  let unknown: QuorateError | undefined;
  let withoutEffectAtMs = 0;
  for (let attemptMs = firstAttemptMs; ; attemptMs *= 2) {
    let mayPass = false;
    for (const endpoint of endpoints) {
      const nowMs = performance.now();
      if (unknown === undefined) withoutEffectAtMs = nowMs;
      // After the window, a repetition would run again. The other half is for its way to a leader.
      else if (nowMs - withoutEffectAtMs > keyWindowMs / 2) throw tooLate(request, unknown);
      const leftMs = Math.max(deadline - nowMs, minAttemptMs);
      const timeoutMs = isRepeatable(request) ? Math.min(leftMs, attemptMs) : leftMs;
      const sending = send(cli, { ...request, endpoint, timeoutMs }, maxRedirects);
      const result = await sending.catch(failAfter(request, unknown));
      if (!(result instanceof QuorateError)) {
        cli.clusterId ??= result.headers.get(clusterIdHeader) ?? undefined;
        return result;
      }
      if (result.code === "QUORATE_CLUSTER_CHANGED") {
        throw unknown === undefined ? result : changedAfterAttempt(result);
      }
      mayPass ||= result.retryable;
      if (result.outcome === "unknown") unknown = result;
      // The write may have stopped the silent node, so the next leader runs it with precautions.
      if (result.outcome === "unknown" && silences.has(result.code)) {
        request = { ...given, headers: { ...headers, "raft-retry": "true" } };
      }
      // Prefer an error that a node returned to an unreachable endpoint.
      if (last === undefined || result.code !== "QUORATE_UNREACHABLE") last = result;
      if (performance.now() >= deadline) break;
    }
    if (!mayPass || performance.now() >= deadline)
      throw unknown === undefined ? last : unanswered(request, unknown);
    await pause(pauseMs);
  }
}

/** Returns the handler of a final error. A refusal says nothing about an earlier attempt. */
function failAfter(request: ClusterRequest, unknown: QuorateError | undefined) {
  return (error: unknown): never => {
    if (unknown === undefined || verdicts.has(codeOf(error) ?? "")) throw error;
    throw unanswered(request, unknown);
  };
}

/** Reads all pages of the locks or the jobs. */
export async function listAll<Item>(
  cli: Cli,
  { collection, prefix }: { readonly collection: "locks" | "jobs"; readonly prefix: string },
): Promise<readonly Item[]> {
  const items: Item[] = [];
  for (let after: unknown = ""; typeof after === "string"; ) {
    const query = new URLSearchParams({ prefix, after, limit: "1000" });
    const { body } = await askCluster(cli, { path: `/v1/${collection}?${query.toString()}` });
    items.push(...(body[collection] as readonly Item[])); // the body of this route
    after = body["next"];
  }
  return items;
}

/** Reads JSON from one node. Rejects with the error of the node, or with `QUORATE_UNREACHABLE`. */
export function askNode(
  cli: Cli,
  { endpoint, path }: Pick<Attempt, "endpoint" | "path">,
): Promise<Body> {
  return repeatWhileLimited(async () => {
    const result = await send(
      cli,
      { path, endpoint: baseOf(endpoint), timeoutMs: answerWithinMs },
      0,
    );
    if (result instanceof QuorateError) throw result;
    return result.body;
  });
}

/**
 * Resolves with the unread response of one node, if it is a success and has `header`. The request must be safe to repeat: no error
 * has an unknown outcome.
 */
export function openResponse(cli: Cli, attempt: Attempt, header?: string): Promise<Response> {
  const { method = "GET", endpoint, path, timeoutMs } = attempt;
  requireHttp(endpoint);
  return repeatWhileLimited(async () => {
    const init = { method, signal: AbortSignal.timeout(timeoutMs) };
    const response = await cli
      .fetch(endpoint.replace(/\/$/, "") + path, init)
      .catch((cause: unknown) => {
        throw cause instanceof QuorateError
          ? cause
          : unreachable(endpoint, cause, { isHarmless: true });
      });
    if (response.status === 200 && (header === undefined || response.headers.has(header)))
      return response;
    const problem = problemIn(
      bodyIn(await response.text().catch(() => "")) ?? {},
      endpoint,
      response.status,
    );
    const hint = problem.hint || "Check that the endpoint is the HTTP address of a Quorate node.";
    throw new QuorateError({ ...problem, hint, outcome: "none" });
  });
}

/** Returns a client of the service's state, for locks and watches. */
export async function connectClient<S extends State>(cli: Cli) {
  // Loaded only here: the other commands do not need it.
  const { connect } = await import("@quorate/client");
  return connect<S>({
    endpoints: cli.endpoints(),
    fetch: cli.fetch,
    timeoutMs: cli.timeoutMs(),
  });
}

/** Repeats a request to one node for about 3 s while it rejects with `QUORATE_RATE_LIMITED`. */
async function repeatWhileLimited<T>(request: () => Promise<T>): Promise<T> {
  for (let pauses = 0; ; pauses += 1) {
    try {
      return await request();
    } catch (error) {
      if (codeOf(error) !== "QUORATE_RATE_LIMITED" || pauses === maxRateLimitPauses) throw error;
    }
    await pause(pauseMs);
  }
}

/** Resolves with an error that is not the result of the request. Rejects with all other errors. */
async function send(
  cli: Cli,
  attempt: Attempt,
  redirectsLeft: number,
): Promise<Answer | QuorateError> {
  const { method = "GET", endpoint, path } = attempt;
  let response: Response;
  let text: string;
  try {
    response = await cli.fetch(endpoint + path, {
      method,
      redirect: "manual",
      headers: {
        ...(attempt.body !== undefined && { "content-type": "application/json" }),
        ...attempt.headers,
      },
      ...(attempt.body !== undefined && { body: JSON.stringify(attempt.body) }),
      signal: AbortSignal.timeout(Math.max(1, Math.ceil(attempt.timeoutMs))),
    });
    text = await response.text();
  } catch (cause) {
    if (cause instanceof QuorateError) return cause;
    const error = unreachable(endpoint, cause, { isHarmless: method === "GET" });
    if (error.outcome === "none" || isRepeatable(attempt)) return error;
    throw unanswered(attempt, error);
  }
  const { status, headers } = response;
  const location = status === 307 ? headers.get("location") : null;
  const to = location === null ? undefined : baseIn(URL.parse(location, endpoint), path);
  if (to !== undefined) {
    return (
      refuseRedirect({ endpoint, to, redirectsLeft }) ??
      send(cli, { ...attempt, endpoint: to }, redirectsLeft - 1)
    );
  }
  const body = status === 204 ? {} : bodyIn(text);
  // Another service may answer every request with 200. A success of a node names its term.
  const isOfNode = headers.has("raft-term") || body?.["term"] !== undefined;
  if (response.ok && body !== undefined && isOfNode) return { body, headers, endpoint };
  const withoutJson = {
    message: `${endpoint} responded with status ${status} and without JSON.`,
    hint: "Check that the endpoint is a Quorate node.",
  };
  const problem = {
    ...problemIn(body ?? {}, endpoint, status),
    ...(body === undefined && withoutJson),
  };
  const error = new QuorateError({ ...problem, ...(method === "GET" && { outcome: "none" }) });
  if (error.retryable && (error.outcome === "none" || isRepeatable(attempt))) return error;
  // Other nodes may have loaded a new token already.
  if (status === 401) return error;
  if (error.code === "QUORATE_CLUSTER_CHANGED") return error;
  throw error;
}

function isRepeatable({ method, headers }: ClusterRequest): boolean {
  return method === undefined || headers?.["idempotency-key"] !== undefined;
}

function refuseRedirect(redirect: {
  endpoint: string;
  to: string;
  redirectsLeft: number;
}): QuorateError | undefined {
  const { endpoint, to, redirectsLeft } = redirect;
  if (endpoint.startsWith("https:") && !to.startsWith("https:")) {
    const message = `${endpoint} redirects to the leader at ${to}, which would receive the request unencrypted.`;
    const hint = "Use the https:// address of every node in --endpoints.";
    return new QuorateError({ code: "QUORATE_TLS_REQUIRED", message, hint });
  }
  if (redirectsLeft > 0) return undefined;
  const message = `the nodes point to each other, the last to ${to}`;
  return new QuorateError({
    code: "QUORATE_NO_LEADER",
    message,
    hint: "Try again in a moment.",
    retryable: true,
  });
}

/** Returns an endpoint without login and final slashes, so that a route can be appended. */
export function baseOf(endpoint: string): string {
  const { origin, pathname } = requireHttp(endpoint);
  return origin + pathname.replace(/\/+$/, "");
}

/** Returns the endpoint in the location of a redirect, which ends with the path of the request. */
function baseIn(location: URL | null, path: string): string | undefined {
  if (location === null) return undefined;
  const routeSegments = new URL(path, location).pathname.split("/").length - 1;
  return location.origin + location.pathname.split("/").slice(0, -routeSegments).join("/");
}

function requireHttp(endpoint: string): URL {
  const url = URL.parse(endpoint);
  if (url !== null && /^https?:$/.test(url.protocol)) return url;
  const hint = "This command uses HTTP: write the endpoints as http://HOST:PORT.";
  throw new UsageError(`${endpoint} is not an HTTP address`, hint);
}

/** Returns undefined if the body is no JSON object. */
function bodyIn(text: string): Body | undefined {
  try {
    const body: unknown = JSON.parse(text);
    return typeof body === "object" && body !== null ? { ...body } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the error in a response. Members may be missing, if a proxy or another version wrote it. */
function problemIn(body: Body, endpoint: string, status: number): ErrorFacts {
  const text = (name: string): string => (typeof body[name] === "string" ? body[name] : "");
  // A proxy that refuses a request has not passed it on.
  const isRefused = status >= 400 && status < 500 && status !== 408;
  const { outcome = isRefused ? "none" : "unknown" } = body;
  return {
    code: text("code") || "QUORATE_ANSWER_INVALID",
    message: text("detail") || `${endpoint} responded with status ${status}.`,
    hint: text("hint"),
    // A proxy responds with these statuses while its node is down.
    retryable: (body["retryable"] ?? [502, 503, 504].includes(status)) === true,
    outcome: outcome === "none" ? "none" : "unknown",
    details: body,
  };
}

/** `isHarmless`: it does not matter whether the request has arrived. */
function unreachable(
  endpoint: string,
  cause: unknown,
  { isHarmless }: { isHarmless: boolean },
): QuorateError {
  const code = systemCodeOf(cause);
  // A port that expects TLS closes a plain connection without a response.
  const mayNeedTls = endpoint.startsWith("http:") && code === "UND_ERR_SOCKET";
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `${endpoint} did not respond (${code ?? String(cause)}).`,
    hint: `Check that the nodes are running and that the endpoints are correct.${mayNeedTls ? " With TLS, they begin with https://." : ""}`,
    retryable: true,
    outcome: isHarmless || wasNotSent(cause) ? "none" : "unknown",
    cause,
  });
}

/** The new cluster has refused the request, but the old one may have executed it earlier. */
function changedAfterAttempt(cause: QuorateError): QuorateError {
  const { code, details } = cause;
  return new QuorateError({
    code,
    message: `${cause.message}; an earlier attempt may have taken effect in that cluster`,
    hint: "Read back before you repeat it: a restored cluster may contain the write.",
    outcome: "unknown",
    details,
    cause,
  });
}

function tooLate(request: ClusterRequest, cause: QuorateError): QuorateError {
  const unknownOutcomeHint =
    "Read back before you repeat it: the nodes will soon forget its idempotency key. " +
    "To retry for longer, raise limits.keyWindowMs.";
  return unanswered({ ...request, unknownOutcomeHint }, cause);
}

function unanswered(request: ClusterRequest, cause: QuorateError): QuorateError {
  const key = request.headers?.["idempotency-key"];
  const repeat = `Repeat it with --idempotency-key ${key}, or read back before assuming failure.`;
  return new QuorateError({
    code: "QUORATE_PROPOSAL_TIMEOUT",
    message: `${request.method ?? "GET"} ${request.path} was sent, but its outcome is unknown: ${cause.message}`,
    hint: request.unknownOutcomeHint ?? (key === undefined ? cause.hint : repeat),
    outcome: "unknown",
    details: key === undefined ? {} : { idempotencyKey: key },
    cause,
  });
}
