// Starts one node. Without QUORATE_PEERS it runs alone. The README lists the variables.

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

// Install the handlers before waiting for anything, because a deploy also stops nodes that are
// not ready.
const stopping = new AbortController();
const stopped = once(stopping.signal, "abort");
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => stopping.abort());

await run().catch((error: unknown) => {
  // A stop ends the wait of `openDatabase`, which is no failure.
  if (codeOf(error) !== "QUORATE_ABORTED") exitWith(error);
});

async function run(): Promise<void> {
  // `admin` serves the cluster page and the commands, at QUORATE_ADMIN or else at 127.0.0.1:8101.
  const db = await openDatabase({ admin: {}, signal: stopping.signal });
  console.log(`starting, with the cluster page at ${db.node.adminUrl}`);
  await db.ready();
  // A node that has failed does not recover. Exit, so that the platform restarts the process.
  const onFailure = (): void => exitWith(db.node.signal.reason);
  db.node.signal.addEventListener("abort", onFailure);
  try {
    const orm = await Promise.race([prepare(db), stopped.then(() => undefined)]);
    if (orm !== undefined) await serveUntilStopped(routes(db, orm));
  } finally {
    db.node.signal.removeEventListener("abort", onFailure);
    // This comes last, because the requests in flight need the database. It hands over the
    // leadership and the vote.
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
