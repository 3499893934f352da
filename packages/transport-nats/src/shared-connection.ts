// Detects when a connection that the application passed in has closed for good. The transport can't
// reopen such a connection, so a node that kept running would never reach its peers again.

import { setTimeout as delay } from "node:timers/promises";
import type { NatsConnection } from "@nats-io/transport-node";
import { QuorateError } from "@quorate/contracts";
import { describeCause } from "./failure.ts";

const CHECK_EVERY_MS = 100;

/**
 * Returns true if the connection can never be used again. That includes a draining connection,
 * because a drain can't be undone, and one that's interrupted by a disconnect never finishes.
 */
export function hasEnded(connection: NatsConnection): boolean {
  return connection.isClosed() || connection.isDraining();
}

/**
 * Resolves once the connection has ended, or rejects if `signal` is aborted first.
 *
 * This polls because the client doesn't announce a drain, and because a callback on `closed()`
 * can't be removed, so it would keep a closed node in memory for as long as the connection lasts.
 */
export async function untilEnded(connection: NatsConnection, signal: AbortSignal): Promise<void> {
  while (!hasEnded(connection)) await delay(CHECK_EVERY_MS, undefined, { signal });
}

/** Builds the error for an ended connection. `cause` is the error it closed with, if any. */
export function connectionClosed(
  connection: NatsConnection,
  { broker, cause }: { readonly broker: string; readonly cause: Error | undefined },
): QuorateError {
  const subject = `the NATS connection to ${broker} that was passed as \`connection\``;
  const fields = { code: "QUORATE_BROKER_FAILED", reason: "connectionClosed" } as const;
  if (cause !== undefined) {
    return new QuorateError({
      ...fields,
      message: `${subject} has closed, and its client won't reconnect: ${describeCause(cause)}`,
      hint:
        "restart the node with a new connection. To survive broker outages, connect with " +
        "`maxReconnectAttempts: -1` and `ignoreAuthErrorAbort: true`, or pass `servers` instead " +
        "of `connection`",
      cause,
    });
  }
  const action = connection.isDraining() ? "drained" : "closed";
  return new QuorateError({
    ...fields,
    message: `${subject} was ${action} while the node still needed it`,
    hint:
      "restart the node with a new connection. When you shut down, wait for the node's " +
      "`close()` before you close or drain the connection",
  });
}
