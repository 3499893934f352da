// Sends requests over HTTP using `fetch`, for browsers and for networks that only allow HTTP.

import { codeOf, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { concatBytes } from "@quorate/contracts/adapter-kit";
import type { ConnectSettings } from "../options.ts";
import { maxFrameBytes } from "../protocol/frames.ts";
import {
  clientPath,
  clusterIdHeader,
  contentType,
  keyWindowIn,
  maxSilenceMs,
  StreamReader,
} from "../protocol/http.ts";
import type { EncodedRequest } from "../protocol/requests.ts";
import { openStreamKind } from "../protocol/watch-streams.ts";
import { causesOf, denied, describeFailure, lost, type Receiver, type Sent } from "./link.ts";
import { originRejection } from "./rejected-origin.ts";

type Exchange = {
  readonly endpoint: string;
  readonly request: EncodedRequest;
  readonly receiver: Receiver;
  /** The cluster that the client is pinned to, or undefined if it doesn't know the ID yet. */
  readonly clusterId: string | undefined;
  readonly onKeyWindow: (windowMs: number) => void;
};

/**
 * Error codes that mean the connection was never established, so the request can't have been sent.
 */
const notConnected: ReadonlySet<string> = new Set([
  "ECONNREFUSED",
  "ConnectionRefused", // Bun's equivalent
  "ENOTFOUND",
  "EAI_AGAIN",
  "EHOSTUNREACH",
  "ENETUNREACH",
  "UND_ERR_CONNECT_TIMEOUT",
]);

/** Sends a request as an HTTP POST and passes each result in the response to the receiver. */
export function post(
  { clock, fetch }: ConnectSettings,
  { endpoint, request, receiver, clusterId, onKeyWindow }: Exchange,
): Sent {
  const ending = new AbortController();
  let cancelTimer = (): void => {};
  let isOver = false;
  const discard = (): void => {
    cancelTimer();
    if (!isOver) ending.abort();
    isOver = true;
  };
  const lose = (error: QuorateError): void => {
    if (isOver) return;
    discard();
    receiver.onLost(error);
  };
  // A hung node leaves the connection open, so without an idle timeout `fetch` would wait forever.
  const expectProgress = (): void => {
    const onSilence = (): void =>
      lose(lost(endpoint, `no data received for ${maxSilenceMs} ms`, "unknown"));
    cancelTimer();
    if (!isOver) cancelTimer = clock.schedule(clock.now() + maxSilenceMs, onSilence);
  };
  const readBody = async (response: Response): Promise<void> => {
    const bytes = new Uint8Array(await response.arrayBuffer());
    if (isOver) return;
    isOver = true;
    cancelTimer();
    receiver.onResponse(bytes, clusterIdIn(response));
  };
  const readStream = async (response: Response): Promise<void> => {
    if (!isOver) receiver.onOpen?.();
    await readFrames(response, (frames) => {
      expectProgress();
      for (const frame of frames) {
        if (!isOver) receiver.onResponse(frame, clusterIdIn(response));
      }
      return !isOver;
    });
    lose(lost(endpoint, "the response stream ended", "unknown"));
  };
  const onResponse = async (response: Response): Promise<void> => {
    const isFromNode =
      response.status === 200 && response.headers.get("content-type") === contentType;
    if (!isFromNode) {
      lose(await errorIn(response, endpoint));
      return;
    }
    const windowMs = keyWindowIn(response.headers);
    if (windowMs !== undefined) onKeyWindow(windowMs);
    return request.kind === openStreamKind ? readStream(response) : readBody(response);
  };
  const onNoResponse = async (error: unknown): Promise<void> => {
    // If there's a load balancer, a different node may have executed the request, so the outcome is
    // unknown. The exception is when we don't have a cluster ID yet, because commands aren't sent
    // until we do.
    const outcome = clusterId === undefined ? "none" : "unknown";
    const rejection = await originRejection(endpoint, { signal: ending.signal, outcome });
    lose(rejection ?? failureOf(error, endpoint));
  };
  expectProgress();
  fetch(endpoint + clientPath, { ...initOf(request, clusterId), signal: ending.signal })
    .then(onResponse, onNoResponse)
    .catch((error: unknown) => lose(failureOf(error, endpoint)));
  return { discard };
}

function initOf({ kind, content }: EncodedRequest, clusterId: string | undefined): RequestInit {
  const headers: Record<string, string> = { "content-type": contentType };
  if (clusterId !== undefined) headers[clusterIdHeader] = clusterId;
  return {
    method: "POST",
    headers,
    body: concatBytes([Uint8Array.of(kind), content]),
    cache: "no-store",
    redirect: "error",
  };
}

/**
 * Reads a streamed response, passing complete frames to `onFrames` as they arrive. Stops early if
 * `onFrames` returns false.
 */
async function readFrames(
  { body }: Response,
  onFrames: (frames: readonly Uint8Array[]) => boolean,
): Promise<void> {
  const frames = new StreamReader(maxFrameBytes);
  const reader = body?.getReader();
  for (let part = await reader?.read(); part?.done === false; part = await reader?.read()) {
    if (!onFrames(frames.push(part.value))) break;
  }
  await reader?.cancel();
}

function clusterIdIn({ headers }: Response): string | undefined {
  return headers.get(clusterIdHeader) ?? undefined;
}

/**
 * Converts a response that doesn't contain a result into an error. Either a node rejected the
 * request, or the response came from something else, such as a proxy or a login page.
 */
async function errorIn(response: Response, endpoint: string): Promise<QuorateError> {
  const { status, headers, body } = response;
  const isRejection = status >= 400 && status < 500 && status !== 408;
  const isProblem = headers.get("content-type") === "application/problem+json";
  if (!isProblem) await body?.cancel();
  const problem: unknown = isProblem ? await response.json().catch(() => {}) : undefined;
  const { code, reason, detail, hint }: Record<string, unknown> = Object(problem);
  const isFromNode = typeof code === "string" && code.startsWith("QUORATE_");
  if (isFromNode && isRejection) return denied(endpoint, { code, reason, detail, hint });
  const summary = `${endpoint}${clientPath} responded with status ${status}`;
  return new QuorateError({
    code: "QUORATE_RESPONSE_INVALID",
    ...(isFromNode
      ? { message: `${summary} (${code}): ${String(detail)}`, hint: "check the node's log" }
      : notFromNode(summary, status)),
    retryable: status >= 500 || status === 408 || status === 429,
    outcome: isRejection ? "none" : "unknown",
    details: { endpoint, status },
  });
}

/**
 * Builds the error message for a response that came from something other than a node, such as a
 * proxy. `summary` contains the URL and the status code.
 */
export function notFromNode(summary: string, status: number): { message: string; hint: string } {
  const source = "a proxy or another server rather than a Quorate node";
  const message = `${summary}, which came from ${source}`;
  const hint = [502, 503, 504].includes(status)
    ? "Check that the proxy can reach the nodes and that they pass its health check."
    : "Check that the endpoint is a node's HTTP address, and check any proxies in front of it.";
  return { message, hint };
}

/**
 * Converts a `fetch` failure into a `QuorateError`. Credential errors are passed through unchanged.
 */
function failureOf(error: unknown, endpoint: string): QuorateError {
  const ofCredentials = /^QUORATE_(?:TLS_FAILED|OPTIONS_INVALID)$/;
  if (isQuorateError(error) && ofCredentials.test(error.code)) return error;
  if (causesOf(error).some((cause) => messageOf(cause) === "unexpected redirect")) {
    const explanation = notFromNode(`${endpoint}${clientPath} responded with a redirect`, 302);
    return new QuorateError({
      code: "QUORATE_RESPONSE_INVALID",
      ...explanation,
      outcome: "unknown",
    });
  }
  return lost(endpoint, describeFailure(error), wasNotSent(error) ? "none" : "unknown");
}

/** Returns true if a `fetch` error proves that the request never reached the server. */
export function wasNotSent(error: unknown): boolean {
  const causes = causesOf(error);
  // `fetch` refuses to connect to certain ports, and the TLS handshake fails if the server is
  // speaking plaintext. In both cases, the request hasn't been sent.
  const beforeConnection = /^bad port$|wrong.version.number/i;
  if (causes.some((cause) => beforeConnection.test(messageOf(cause)))) return true;
  const codes = causes.flatMap((cause) => codeOf(cause) ?? []);
  return codes.length > 0 && codes.every((code) => notConnected.has(code) || isUntrusted(code));
}

/**
 * Returns true if a Node.js error code means that the server's certificate was rejected. This
 * happens during the handshake, before any request is sent.
 */
export function isUntrusted(code: string): boolean {
  return /^(?:CERT_|UNABLE_TO_|ERR_TLS_CERT_)|SELF_SIGNED/.test(code);
}
