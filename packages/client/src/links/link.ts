// What requests over client ports and over HTTP have in common: their receivers and their errors.

import { codeOf, errorCatalogue, type Outcome, QuorateError } from "@quorate/contracts";

/** Receives what becomes of one request. */
export type Receiver = {
  /** The response to a request for a stream has begun. */
  onOpen?(): void;
  /**
   * Receives the bytes of a result or a failure, and the id of the node's cluster if it has one.
   * Called once; for a watch again and again, until a failure.
   */
  onAnswer(answer: Uint8Array, clusterId: string | undefined): void;
  /** There will be no answer, or no further one. `outcome: "none"`: the request has certainly not reached the node. */
  onLost(error: QuorateError): void;
};

/** A request under way. After `discard`, which is idempotent and ends a watch, its receiver gets nothing more. */
export type Sent = { discard(): void };

export function isClientPort(endpoint: string): boolean {
  return endpoint.startsWith("tcp:") || endpoint.startsWith("tls:");
}

/** Returns a URL without login, query and final slashes, so that a route can be appended. */
export function baseOf({ protocol, host, pathname }: URL): string {
  return `${protocol}//${host}${pathname.replace(/\/+$/, "")}`;
}

/** The error for a request that a node has rejected before it had an effect, such as for its credentials or its size. */
export function denied(
  endpoint: string,
  reason: { code: string; detail: unknown; hint?: unknown },
): QuorateError {
  const { code, detail } = reason;
  // Where both exist, the hint of the node is for users of plain HTTP.
  const hint = errorCatalogue[code]?.hint ?? (typeof reason.hint === "string" ? reason.hint : "");
  return new QuorateError({
    code,
    message: `${endpoint}: ${String(detail)}`,
    hint,
    details: { endpoint },
  });
}

/** The error for a request without an answer. */
export function lost(endpoint: string, reason: string, outcome: Outcome): QuorateError {
  const message = `${endpoint} did not answer: ${reason}`;
  return new QuorateError({ code: "QUORATE_UNREACHABLE", message, outcome, details: { endpoint } });
}

/** `fetch` wraps the system's error. A connection to several addresses fails with all their errors and no message. */
export function causesOf(error: unknown): readonly unknown[] {
  if (!(error instanceof Error)) return [error];
  const nested = error instanceof AggregateError ? error.errors : [];
  return [error, ...nested, ...(error.cause === undefined ? [] : causesOf(error.cause))];
}

/** Returns the code and the message of an error of the network. */
export function describeFailure(error: unknown): string {
  const causes = causesOf(error);
  const code = causes.map(codeOf).find((found) => found !== undefined);
  const last = causes.at(-1);
  const message = last instanceof Error && last.message !== "" ? last.message : String(error);
  return code === undefined || message.includes(code) ? message : `${code}: ${message}`;
}
