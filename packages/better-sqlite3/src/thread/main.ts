// The node's thread. It serves one request at a time, because the application waits for each.
//
//   nodes.ts, place.ts   which node a filename means, and when that node starts and stops
//   open-connection.ts   one connection, as a session of @quorate/sqlite
//   statements.ts        what a statement does, judged by its text
//   migration-turn.ts    lets the nodes migrate one after the other
//   functions.ts         calls the functions of the application

import { writeSync } from "node:fs";
import { format } from "node:util";
import { workerData } from "node:worker_threads";
import { type End, type Request, type Response, send } from "../protocol.ts";
import { failureOf } from "./failures.ts";
import { Nodes } from "./nodes.ts";
import { OpenConnection } from "./open-connection.ts";

const STDERR = 2;

const end: End = workerData;
const nodes = new Nodes(end);
const connections = new Map<number, OpenConnection>();

// The output of a thread passes through the main thread. The reason for which a call waits would
// so be printed only after that call, or never if the process exits.
console.warn = printAtOnce;
console.error = printAtOnce;

end.port.on("message", (request: Request) => void respond(request));

async function respond(request: Request): Promise<void> {
  const ending = await serve(request).then(
    (value) => ({ value }),
    (error: unknown) => ({ failure: failureOf(error) }),
  );
  const connection = request.type === "exit" ? undefined : connections.get(request.id);
  const isInTransaction = connection?.isInTransaction === true;
  send(end, { type: "response", ...ending, isInTransaction } satisfies Response);
}

async function serve(request: Request): Promise<unknown> {
  switch (request.type) {
    case "open": {
      const node = await nodes.acquire(request.target);
      connections.set(request.id, new OpenConnection(node, request.target));
      return undefined;
    }
    case "call": {
      const connection = connections.get(request.id);
      if (connection === undefined) throw new Error(`connection ${request.id} is not open`);
      if (request.method === "close") connections.delete(request.id);
      return Reflect.apply(connection[request.method], connection, request.args);
    }
    case "exit":
      // Otherwise an open transaction would keep the write lock until the leader notices the exit.
      await Promise.allSettled(Array.from(connections.values(), (each) => each.close()));
      return nodes.closeAll();
  }
}

function printAtOnce(...parts: unknown[]): void {
  try {
    writeSync(STDERR, `${format(...parts)}\n`);
  } catch {
    // A full or closed pipe must not stop the node.
  }
}
