// Keeps an `EventSource` alive when a node can't serve its stream for the moment. It never
// reconnects after an error status, but it does when a stream ends, so we send it an empty stream
// instead of a temporary error.

/** The statuses of errors that can pass, such as a full node, a missing leader or a shutdown. */
export const temporaryStatuses: ReadonlySet<number> = new Set([429, 503, 504]);

/**
 * Returns true if the request is from an `EventSource`, or from a client that resumes a stream like
 * one. An `EventSource` only sends `Last-Event-ID` once it has received an event, but it always
 * bypasses caches. Other new clients may never reconnect, so they need the error.
 */
export function willReconnect(
  header: (name: string) => string | undefined,
  { isStreamRoute }: { readonly isStreamRoute: boolean },
): boolean {
  const isResuming = (header("last-event-id") ?? "") !== "";
  if (header("accept") !== "text/event-stream") return isStreamRoute && isResuming;
  return isResuming || header("cache-control") === "no-cache";
}
