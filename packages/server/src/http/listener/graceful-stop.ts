// Stops an HTTP server without dropping requests that are already on their way.
//
// A proxy can safely retry a refused connection on another node. But if we hang up on a request
// that it has already sent, it can't tell whether the request ran, so its client gets an error.

import type { Server } from "node:http";
import { Server as NetServer } from "node:net";
import { setImmediate as afterPoll } from "node:timers/promises";

/** How long a connection can still be reused before we close it for being idle. */
const IDLE_CHECK_MS = 100;
/** Node.js's default backlog. It accepts one of those connections per event loop iteration. */
const MAX_BACKLOG = 511;

/** Waits up to `graceMs` for in-flight requests, and then closes all connections. */
export async function stopGracefully(server: Server, graceMs: number): Promise<void> {
  if (server.listening && graceMs > 0) await acceptBacklog(server);
  if (!server.listening) return;
  // Only stop listening for now, because `server.close` would close idle connections immediately.
  const closed = new Promise((resolve) => NetServer.prototype.close.call(server, resolve));
  server.prependListener("request", (_incoming, outgoing) => (outgoing.shouldKeepAlive = false));
  const timer = setTimeout(() => server.closeAllConnections(), graceMs);
  // Timers run before sockets are polled, when a connection with an unread request looks idle.
  const sweep = () => setImmediate(() => server.closeIdleConnections());
  const sweeping = setInterval(sweep, IDLE_CHECK_MS);
  await closed;
  server.close();
  clearInterval(sweeping);
  clearTimeout(timer);
}

/** Accepts any waiting connections, which the kernel would reset when we stop listening. */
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
