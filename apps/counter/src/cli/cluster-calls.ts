// Sends requests to the leader, or to any node that answers. A request that may have taken effect is repeated only if it has an
// idempotency key, by which the nodes recognise it.

import { setTimeout as pause } from "node:timers/promises";
import { codeOf, QuorateError } from "@quorate/contracts";
import { UsageError } from "./failure.ts";
import { type CliIo, fetchOf } from "./io.ts";
import { endpointsOf, type SharedValues } from "./options.ts";
import { type BodyFacts, problemIn, readBody } from "./problem-body.ts";

/** One request. */
export type ClusterRequest = {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly path: string;
  readonly body?: object;
  readonly headers?: Readonly<Record<string, string>>;
  /** The remedy if the outcome is unknown. Default: repeat it with its idempotency key, or read back. */
  readonly unknownOutcomeHint?: string;
};

/** A success. */
export type ClusterAnswer = {
  /** Empty if there is none. */
  readonly body: BodyFacts;
  readonly headers: Headers;
};

type Target = {
  readonly io: CliIo;
  readonly request: ClusterRequest;
  readonly endpoint: string;
  readonly timeoutMs: number;
};
type Outcome =
  | { readonly type: "answered"; readonly answer: ClusterAnswer }
  | { readonly type: "redirected"; readonly to: string }
  | { readonly type: "again"; readonly error: QuorateError };

const defaultTimeoutMs = 10_000;
/** How long a node may take in the first round. Each further round doubles it: a suspended node must not use up the time. */
const firstAttemptMs = 1000;
const pauseMs = 150;
const maxRedirects = 5;
const maxRateLimitPauses = 20;

/** Sends the request until it is answered. Waits while there is no leader, or while another change is in progress. */
export async function askCluster(io: CliIo, values: SharedValues, request: ClusterRequest): Promise<ClusterAnswer> {
  const deadline = performance.now() + (values.timeoutMs ?? defaultTimeoutMs);
  const endpoints = endpointsOf(io, values).map(originOf);
  let last: QuorateError | undefined;
  let unknown: QuorateError | undefined;
  for (let attemptMs = firstAttemptMs; ; attemptMs *= 2) {
    let mayPass = false;
    for (const endpoint of endpoints) {
      const leftMs = deadline - performance.now();
      const timeoutMs = isRepeatable(request) ? Math.min(leftMs, attemptMs) : leftMs;
      const outcome = await follow({ io, request, endpoint, timeoutMs });
      if (outcome.type === "answered") return outcome.answer;
      const { error } = outcome;
      mayPass ||= error.retryable;
      if (error.outcome === "unknown") unknown = error;
      // Prefer an error that a node returned to an unreachable endpoint.
      if (last === undefined || error.code !== "QUORATE_UNREACHABLE") last = error;
      if (performance.now() >= deadline) throw unknown === undefined ? last : unanswered(request, unknown);
    }
    if (!mayPass && last !== undefined) throw unknown === undefined ? last : unanswered(request, unknown);
    await pause(pauseMs);
  }
}

/** Sends a request to one node, once. Rejects with the error of the node, or with `QUORATE_UNREACHABLE`. */
export async function askNode(target: Target): Promise<ClusterAnswer> {
  const outcome = await ask({ ...target, endpoint: originOf(target.endpoint) });
  if (outcome.type === "answered") return outcome.answer;
  throw outcome.type === "again" ? outcome.error : noLeader(`${target.endpoint} points to ${outcome.to}`);
}

/** Repeats a request to one node for about 3 s while it rejects with `QUORATE_RATE_LIMITED`. */
export async function repeatWhileLimited<T>(send: () => Promise<T>): Promise<T> {
  for (let pauses = 0; ; pauses += 1) {
    try {
      return await send();
    } catch (error) {
      if (codeOf(error) !== "QUORATE_RATE_LIMITED" || pauses === maxRateLimitPauses) throw error;
    }
    await pause(pauseMs);
  }
}

/** Goes where redirects point, a few times at most. */
async function follow(target: Target): Promise<Exclude<Outcome, { type: "redirected" }>> {
  let { endpoint } = target;
  for (let redirects = 0; redirects < maxRedirects; redirects += 1) {
    const outcome = await ask({ ...target, endpoint });
    if (outcome.type !== "redirected") return outcome;
    endpoint = outcome.to;
  }
  return { type: "again", error: noLeader(`the nodes point to each other, the last to ${endpoint}`) };
}

async function ask({ io, request, endpoint, timeoutMs }: Target): Promise<Outcome> {
  const { method, path, body, headers } = request;
  const send = fetchOf(io);
  let response: Response;
  try {
    response = await send(endpoint + path, {
      method,
      redirect: "manual",
      headers: { ...(body !== undefined && { "content-type": "application/json" }), ...headers },
      ...(body !== undefined && { body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(Math.max(1, Math.ceil(timeoutMs))),
    });
  } catch (error) {
    if (error instanceof QuorateError) return { type: "again", error };
    const isUnsent = method === "GET" || wasRefused(error);
    const unreachable = unreachableError(endpoint, error, isUnsent ? "none" : "unknown");
    if (isUnsent || isRepeatable(request)) return { type: "again", error: unreachable };
    throw unanswered(request, unreachable);
  }
  const location = response.headers.get("location");
  if (response.status === 307 && location !== null) return redirectedTo(new URL(location, endpoint).origin, endpoint);
  if (response.status === 204) return { type: "answered", answer: { body: {}, headers: response.headers } };
  return judge({ endpoint, request, response, body: await readBody(response) });
}

function isRepeatable({ method, headers }: ClusterRequest): boolean {
  return method === "GET" || headers?.["idempotency-key"] !== undefined;
}

function redirectedTo(to: string, endpoint: string): Outcome {
  if (!endpoint.startsWith("https:") || to.startsWith("https:")) return { type: "redirected", to };
  const error = new QuorateError({
    code: "QUORATE_TLS_REQUIRED",
    message: `${endpoint} redirects to the leader at ${to}, which would receive the request unencrypted.`,
    hint: "Use the https:// address of every node in --endpoints.",
  });
  return { type: "again", error };
}

function judge(received: {
  readonly endpoint: string;
  readonly request: ClusterRequest;
  readonly response: Response;
  readonly body: BodyFacts | undefined;
}): Outcome {
  const { endpoint, request, response, body } = received;
  const { status, headers } = response;
  if (body === undefined) {
    throw new QuorateError({
      code: "QUORATE_ANSWER_INVALID",
      message: `${endpoint} responded with status ${status} and without JSON.`,
      hint: "Check that the endpoint is a Quorate node.",
      outcome: "unknown",
    });
  }
  if (response.ok) return { type: "answered", answer: { body, headers } };
  const error = new QuorateError(problemIn(body, { endpoint, status }));
  if (error.retryable && (error.outcome === "none" || isRepeatable(request))) return { type: "again", error };
  // Other nodes may have loaded a new token already.
  if (status === 401) return { type: "again", error };
  throw error;
}

function originOf(endpoint: string): string {
  const url = URL.parse(endpoint);
  if (url !== null && /^https?:$/.test(url.protocol)) return url.origin;
  throw new UsageError(
    `${endpoint} is not an HTTP address`,
    "This command uses HTTP: write the endpoints as http://HOST:PORT.",
  );
}

/** The system's code is in the cause of what fetch throws, or in the error itself. */
function systemCode(error: unknown): string | undefined {
  const cause = error instanceof Error ? error.cause : undefined;
  return codeOf(error) ?? codeOf(cause);
}

/** Nothing was sent. */
function wasRefused(error: unknown): boolean {
  return ["ECONNREFUSED", "ENOTFOUND", "EHOSTUNREACH", "ENETUNREACH"].includes(systemCode(error) ?? "");
}

function unreachableError(endpoint: string, cause: unknown, outcome: "none" | "unknown"): QuorateError {
  // A port that expects TLS closes a plain connection without a response.
  const mayNeedTls = endpoint.startsWith("http:") && systemCode(cause) === "UND_ERR_SOCKET";
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `${endpoint} did not respond (${systemCode(cause) ?? String(cause)}).`,
    hint: `Check that the nodes are running and that the endpoints are correct.${mayNeedTls ? " With TLS, they begin with https://." : ""}`,
    retryable: true,
    outcome,
    cause,
  });
}

function unanswered({ method, path, headers, unknownOutcomeHint }: ClusterRequest, cause: QuorateError): QuorateError {
  const key = headers?.["idempotency-key"];
  const repeat = `Repeat it with --idempotency-key ${key}, or read back before assuming failure.`;
  return new QuorateError({
    code: "QUORATE_PROPOSAL_TIMEOUT",
    message: `${method} ${path} was sent, but its outcome is unknown: ${cause.message}`,
    hint: unknownOutcomeHint ?? (key === undefined ? cause.hint : repeat),
    outcome: "unknown",
    details: key === undefined ? {} : { idempotencyKey: key },
    cause,
  });
}

function noLeader(message: string): QuorateError {
  return new QuorateError({ code: "QUORATE_NO_LEADER", message, hint: "Try again in a moment.", retryable: true });
}
