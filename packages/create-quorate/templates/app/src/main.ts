// Starts one node. Without QUORATE_PEERS it runs alone. The README lists the variables.

import { once } from "node:events";
import { createServer } from "node:http";
import { isQuorateError, start } from "quorate";
import { state } from "./index.ts";
import { routes } from "./routes.ts";

const { PORT = "8080", HOST = "127.0.0.1" } = process.env;
if (!/^\d{1,5}$/.test(PORT) || Number(PORT) > 65_535) {
  exitWith(`PORT must be a number from 0 to 65535, not "${PORT}".`);
}

// `admin` serves the cluster page and the commands, at QUORATE_ADMIN or else at 127.0.0.1:8101.
const node = await start({ state, admin: {} }).catch(exitWith);
const server = createServer(routes(node)).listen(Number(PORT), HOST);

// Install the handlers before waiting for anything, because a deploy also stops nodes that are
// not ready.
let isStopping = false;
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void stop());
// A node that has failed does not recover. Exit, so that the platform restarts the process.
node.signal.addEventListener("abort", () => exitUnlessStopping(node.signal.reason));

await once(server, "listening").catch(exitWith);
console.log(`listening at http://${HOST}:${PORT}, with the cluster page at ${node.adminUrl}`);
await node.ready().then(() => console.log("ready"), exitUnlessStopping);

async function stop(): Promise<void> {
  if (isStopping) return;
  isStopping = true;
  // Close the server first, because its requests in flight need the node. Closing the node then
  // hands over its leadership and its vote.
  setTimeout(() => server.closeAllConnections(), 3000).unref();
  await once(server.close(), "close");
  await node.close();
}

/** During a stop, the node's signal and `ready()` report the stop itself, which is no failure. */
function exitUnlessStopping(error: unknown): void {
  if (!isStopping) {
    exitWith(error);
  }
}

function exitWith(error: unknown): never {
  console.error(isQuorateError(error) ? `${error.message}\n${error.hint}` : error);
  process.exit(1);
}
