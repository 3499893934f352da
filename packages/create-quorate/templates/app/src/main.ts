// Starts one instance. Without PEERS it runs alone. The README lists the variables.

import { once } from "node:events";
import { createServer } from "node:http";
import { isQuorateError, start } from "quorate";
import { state } from "./index.ts";
import { routes } from "./routes.ts";

const {
  PORT = "8080",
  HOST = "127.0.0.1",
  DATA,
  PEERS,
  SECRET,
  LISTEN,
  BOOTSTRAP_UNTIL,
} = process.env;
if (!/^\d{1,5}$/.test(PORT) || Number(PORT) > 65_535) {
  exitWith(`PORT must be a number from 0 to 65535, not "${PORT}".`);
}

// `start` checks its options, and its errors name the remedy.
const node = await start({
  state,
  data: DATA,
  peers: PEERS,
  secret: SECRET,
  listen: LISTEN,
  bootstrapUntil: BOOTSTRAP_UNTIL,
}).catch(exitWith);
const server = createServer(routes(node)).listen(Number(PORT), HOST);

// Install the handlers before waiting for anything, because a deploy also stops instances that are
// not ready.
let isStopping = false;
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => void stop());
// A node that has failed does not recover. Exit, so that the platform restarts the process.
node.signal.addEventListener("abort", () => exitUnlessStopping(node.signal.reason));

await once(server, "listening").catch(exitWith);
console.log(`listening at http://${HOST}:${PORT}`);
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
