// Types and errors shared by the two ways of reaching a node: client ports (`connection.ts`) and
// HTTP (`http.ts`).

import { codeOf, fullCodeOf, type Outcome, QuorateError, reasonOf } from "@quorate/contracts";
import { descriptionOf } from "@quorate/contracts/internal";

/** The subset of `fetch` that the client uses. Implementations must honour `init.signal`. */
export type FetchFunction = (url: string, init: RequestInit) => Promise<Response>;

/** Callbacks that receive a request's response, or are told that it won't arrive. */
export type Receiver = {
  /** Called when a streamed response starts. */
  onOpen?(): void;
  /**
   * Called with an encoded result or failure, and the node's cluster ID if it has one. A watch
   * receives responses until it fails, whereas other requests receive just one.
   */
  onResponse(response: Uint8Array, clusterId: string | undefined): void;
  /**
   * Called when no more responses will arrive. If the error has `outcome: "none"`, the request
   * never reached the node.
   */
  onLost(error: QuorateError): void;
};

/**
 * A handle to an in-flight request. Calling `discard` stops any further calls to the receiver and,
 * for a watch, ends it. `discard` is idempotent.
 */
export type Sent = { discard(): void };

export function isClientPort(endpoint: string): boolean {
  return endpoint.startsWith("tcp:") || endpoint.startsWith("tls:");
}

/**
 * Strips the credentials, query string and trailing slashes from a URL so that a route can be
 * appended to it.
 */
export function baseOf({ protocol, host, pathname }: URL): string {
  return `${protocol}//${host}${pathname.replace(/\/+$/, "")}`;
}

/**
 * Returns the error for a request that a node rejected without executing it, for example because it
 * was unauthorized or too large.
 */
export function denied(
  endpoint: string,
  rejection: { code: string; reason?: unknown; detail: unknown; hint?: unknown },
): QuorateError {
  const { code, detail } = rejection;
  // Prefer the hint from the error catalogue, because the node's hint is aimed at people calling
  // the HTTP API directly.
  const hintOfNode = typeof rejection.hint === "string" ? rejection.hint : "";
  const hint = descriptionOf(fullCodeOf(rejection))?.hint ?? hintOfNode;
  return new QuorateError({
    code,
    reason: reasonOf(rejection),
    message: `${endpoint}: ${String(detail)}`,
    hint,
    details: { endpoint },
    outcome: "none",
  });
}

/** Returns the error for a request that got no response. */
export function lost(endpoint: string, reason: string, outcome: Outcome): QuorateError {
  const message = `${endpoint} didn't respond: ${reason}`;
  return new QuorateError({ code: "QUORATE_UNREACHABLE", message, outcome, details: { endpoint } });
}

/**
 * Flattens an error and its nested errors into a list. The useful one is often buried: `fetch`
 * wraps system errors in `cause`, and connecting to a host with several addresses fails with an
 * `AggregateError` that has an empty message.
 */
export function causesOf(error: unknown): readonly unknown[] {
  if (!(error instanceof Error)) return [error];
  const nested = error instanceof AggregateError ? error.errors : [];
  return [error, ...nested, ...(error.cause === undefined ? [] : causesOf(error.cause))];
}

/** Formats a network error's code and underlying message as a single string. */
export function describeFailure(error: unknown): string {
  const causes = causesOf(error);
  const code = causes.map(codeOf).find((found) => found !== undefined);
  const last = causes.at(-1);
  const message = last instanceof Error && last.message !== "" ? last.message : String(error);
  return code === undefined || message.includes(code) ? message : `${code}: ${message}`;
}
