// Stops an HTTP server without dropping requests that are already on their way.
//
// If we refuse a connection, a proxy can safely retry the request on another node. However, if we
// close a connection after the request has been sent, the proxy can't tell whether it ran, and has
// to return an error to its client.

import type { Server } from "node:http";
import { Server as NetServer } from "node:net";
import { setImmediate as afterPoll } from "node:timers/promises";

/** How often to close idle connections during a shutdown, in milliseconds. */
const IDLE_CHECK_MS = 100;
/**
 * The default length of a Node.js server's queue of pending connections. Node.js accepts one
 * connection per event loop iteration, so emptying the queue can take this many iterations.
 */
const MAX_BACKLOG = 511;

/** Waits up to `graceMs` for in-flight requests, and then closes all connections. */
export async function stopGracefully(server: Server, graceMs: number): Promise<void> {
  if (server.listening && graceMs > 0) await acceptBacklog(server);
  if (!server.listening) return;
  // Stop listening without calling the HTTP server's `close`, which would also drop idle
  // connections that a proxy may be about to reuse. On Bun, only the HTTP server's own `close`
  // stops the listener.
  const closer = "bun" in process.versions ? server : NetServer.prototype;
  const closed = new Promise((resolve) => closer.close.call(server, resolve));
  server.prependListener("request", (_incoming, outgoing) => (outgoing.shouldKeepAlive = false));
  const timer = setTimeout(() => server.closeAllConnections(), graceMs);
  // Wait until after the event loop has polled the sockets. Before that, a connection with an
  // unread request still looks idle.
  const sweep = () => setImmediate(() => server.closeIdleConnections());
  const sweeping = setInterval(sweep, IDLE_CHECK_MS);
  await closed;
  server.close();
  clearInterval(sweeping);
  clearTimeout(timer);
}

/**
 * Accepts the connections that are still queued, because the kernel would reset them when we stop
 * listening.
 */
async function acceptBacklog(server: Server): Promise<void> {
  let hasAccepted = true;
  server.on("connection", () => (hasAccepted = true));
  await afterPoll();
  for (let turn = 0; turn < MAX_BACKLOG; turn += 1) {
    if (!hasAccepted) return;
    hasAccepted = false;
    await afterPoll();
  }
}
