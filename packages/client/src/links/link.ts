// The types and errors that both kinds of link share: client ports (`connection.ts`) and HTTP
// (`http.ts`).

import { codeOf, fullCodeOf, type Outcome, QuorateError, reasonOf } from "@quorate/contracts";
import { descriptionOf } from "@quorate/contracts/internal";

/** The part of `fetch` that the client uses. It must honour `init.signal`. */
export type FetchFunction = (url: string, init: RequestInit) => Promise<Response>;

/** Receives the response to one request, or its loss. */
export type Receiver = {
  /** Called when the response to a request for a stream begins. */
  onOpen?(): void;
  /**
   * Receives an encoded result or failure, and the id of the node's cluster if it has one. For a
   * watch, it is called repeatedly until a failure. For other requests, it is called once.
   */
  onResponse(response: Uint8Array, clusterId: string | undefined): void;
  /**
   * Called if no further response will arrive. With `outcome: "none"`, the request has not reached
   * the node.
   */
  onLost(error: QuorateError): void;
};

/**
 * A request in flight. After `discard`, its receiver is no longer called, and a watch ends.
 * `discard` is idempotent.
 */
export type Sent = { discard(): void };

export function isClientPort(endpoint: string): boolean {
  return endpoint.startsWith("tcp:") || endpoint.startsWith("tls:");
}

/**
 * Returns a URL without credentials, query and trailing slashes, so that a route can be appended.
 */
export function baseOf({ protocol, host, pathname }: URL): string {
  return `${protocol}//${host}${pathname.replace(/\/+$/, "")}`;
}

/**
 * Returns the error for a request that a node has rejected without effect, for example because of
 * its credentials or its size.
 */
export function denied(
  endpoint: string,
  rejection: { code: string; reason?: unknown; detail: unknown; hint?: unknown },
): QuorateError {
  const { code, detail } = rejection;
  // Prefer the hint of the catalogue. The node's hint is written for users of plain HTTP.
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
  const message = `${endpoint} did not respond: ${reason}`;
  return new QuorateError({ code: "QUORATE_UNREACHABLE", message, outcome, details: { endpoint } });
}

/**
 * Returns an error and all errors nested in it. `fetch` wraps the system's error in `cause`, and a
 * connection to several addresses fails with an `AggregateError` that has no message.
 */
export function causesOf(error: unknown): readonly unknown[] {
  if (!(error instanceof Error)) return [error];
  const nested = error instanceof AggregateError ? error.errors : [];
  return [error, ...nested, ...(error.cause === undefined ? [] : causesOf(error.cause))];
}

/** Returns the code and the message of a network error. */
export function describeFailure(error: unknown): string {
  const causes = causesOf(error);
  const code = causes.map(codeOf).find((found) => found !== undefined);
  const last = causes.at(-1);
  const message = last instanceof Error && last.message !== "" ? last.message : String(error);
  return code === undefined || message.includes(code) ? message : `${code}: ${message}`;
}
