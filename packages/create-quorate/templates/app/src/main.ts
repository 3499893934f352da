// Starts a node and its HTTP server. Unless QUORATE_PEERS is set, it runs as a single-node cluster.
// See the README for the full list of environment variables.

import { once } from "node:events";
import { createServer } from "node:http";
import { isQuorateError, start } from "quorate";
import { state } from "./index.ts";
import { routes } from "./routes.ts";

const { PORT = "8080", HOST = "127.0.0.1" } = process.env;
if (!/^\d{1,5}$/.test(PORT) || Number(PORT) > 65_535) {
  exitWith(`PORT must be a number from 0 to 65535, not "${PORT}".`);
}

// The `admin` option serves the dashboard and the API used by the `quorate` CLI. It listens on
// QUORATE_ADMIN, which defaults to 127.0.0.1:8101.
const node = await start({ state, admin: {} }).catch(exitWith);
const server = createServer(routes(node)).listen(Number(PORT), HOST);

// Install the signal handlers before waiting for the node to be ready, because a deploy can stop it
// while it's still starting up.
let isStopping = false;
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void stop());
// A failed node doesn't recover on its own, so exit and let the platform restart the process.
node.signal.addEventListener("abort", () => exitUnlessStopping(node.signal.reason));

await once(server, "listening").catch(exitWith);
console.log(`listening at http://${HOST}:${PORT}; the dashboard is at ${node.adminUrl}`);
await node.ready().then(() => console.log("ready"), exitUnlessStopping);

async function stop(): Promise<void> {
  if (isStopping) return;
  isStopping = true;
  // Close the HTTP server first, because in-flight requests still need the node. Closing the node
  // then hands its leadership and its vote over to the rest of the cluster.
  setTimeout(() => server.closeAllConnections(), 3000).unref();
  await once(server.close(), "close");
  await node.close();
}

/**
 * Exits on an error, except during a graceful shutdown. Closing the node also aborts its signal and
 * rejects `ready()`, and that shouldn't count as a failure.
 */
function exitUnlessStopping(error: unknown): void {
  if (!isStopping) {
    exitWith(error);
  }
}

function exitWith(error: unknown): never {
  console.error(isQuorateError(error) ? `${error.message}\n${error.hint}` : error);
  process.exit(1);
}
