// The interface for sending requests to nodes. Its implementations are in `tcp.ts` and `http.ts`.

import { errorCatalogue, QuorateError } from "@quorate/contracts";
import type { ClientRequest } from "../protocol/requests.ts";

/** Receives what becomes of one request. */
export type Receiver = {
  /** The bytes of a result or a failure. Called once; for a watch again and again, until a failure. */
  onAnswer(answer: Uint8Array): void;
  /** There will be no answer, or no further one. `outcome: "none"`: the request has certainly not reached the node. */
  onLost(error: QuorateError): void;
};

/** Sends requests to endpoints such as `tcp://127.0.0.1:8201`. */
export type Link = {
  /** Sends a request. Returns the function that discards its answer, and ends a watch. */
  send(endpoint: string, request: ClientRequest, receiver: Receiver): () => void;
  /** Sends what waits, then closes all connections. Answers are discarded. */
  close(): void;
};

/** The error for a request that a node has rejected because of the client's credentials or limits. */
export function denied(
  endpoint: string,
  { code, detail }: { readonly code: string; readonly detail: string },
): QuorateError {
  const { hint = "", retryable = false } = errorCatalogue[code] ?? {};
  return new QuorateError({ code, message: `${endpoint}: ${detail}`, hint, retryable, details: { endpoint } });
}

/** The error for a request without an answer. */
export function lost(endpoint: string, reason: string, outcome: "none" | "unknown"): QuorateError {
  return new QuorateError({
    code: "QUORATE_UNREACHABLE",
    message: `${endpoint} did not answer: ${reason}`,
    hint: "check that the node is running and that the endpoint is correct",
    retryable: true,
    outcome,
    details: { endpoint },
  });
}
