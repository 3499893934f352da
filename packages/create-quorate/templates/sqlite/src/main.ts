// Starts a node and its HTTP server. Unless QUORATE_PEERS is set, it runs as a single-node cluster.
// See the README for the full list of environment variables.

import { once } from "node:events";
import { createServer } from "node:http";
import { getRequestListener } from "@hono/node-server";
import { openDatabase } from "@quorate/sqlite";
import type { Hono } from "hono";
import { codeOf, isQuorateError } from "quorate";
import { prepare } from "./index.ts";
import { routes } from "./routes.ts";

const { PORT = "8080", HOST = "127.0.0.1" } = process.env;
if (!/^\d{1,5}$/.test(PORT) || Number(PORT) > 65_535) {
  exitWith(`PORT must be a number from 0 to 65535, not "${PORT}".`);
}

// Install the signal handlers before waiting for the node to be ready, because a deploy can stop it
// while it's still starting up.
const stopping = new AbortController();
const stopped = once(stopping.signal, "abort");
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => stopping.abort());

await run().catch((error: unknown) => {
  // Shutting down during startup aborts the wait for the database, which isn't a failure.
  if (codeOf(error) !== "QUORATE_ABORTED") exitWith(error);
});

async function run(): Promise<void> {
  // The `admin` option serves the dashboard and the API used by the `quorate` CLI. It listens on
  // QUORATE_ADMIN, which defaults to 127.0.0.1:8101.
  const db = await openDatabase({ admin: {}, signal: stopping.signal });
  console.log(`starting; the dashboard is at ${db.node.adminUrl}`);
  await db.ready();
  // A failed node doesn't recover on its own, so exit and let the platform restart the process.
  const onFailure = (): void => exitWith(db.node.signal.reason);
  db.node.signal.addEventListener("abort", onFailure);
  try {
    const orm = await Promise.race([prepare(db), stopped.then(() => undefined)]);
    if (orm !== undefined) await serveUntilStopped(routes(db, orm));
  } finally {
    db.node.signal.removeEventListener("abort", onFailure);
    // Close the database last, because in-flight requests still need it. Closing hands this node's
    // leadership and its vote over to the rest of the cluster.
    await db.close();
  }
}

async function serveUntilStopped(app: Hono): Promise<void> {
  const listener = getRequestListener(app.fetch);
  const server = createServer((request, response) => void listener(request, response));
  await once(server.listen(Number(PORT), HOST), "listening");
  console.log(`ready at http://${HOST}:${PORT}`);
  await stopped;
  setTimeout(() => server.closeAllConnections(), 3000).unref();
  await once(server.close(), "close");
}

function exitWith(error: unknown): never {
  console.error(isQuorateError(error) ? `${error.message}\n${error.hint}` : error);
  process.exit(1);
}
