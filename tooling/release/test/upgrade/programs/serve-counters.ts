// Lets the tests call a program's counters over HTTP. `POST /NAME` increments a counter, and
// `GET /NAME` reads it. Both respond with its value.

import { once } from "node:events";
import { createServer, type Server } from "node:http";
import { inspect } from "node:util";

type Counters = Readonly<Record<"add" | "get", (name: string) => Promise<unknown>>>;

export async function serveCounters(port: number, counters: Counters): Promise<Server> {
  // Never close an idle connection, because that could race with the next request.
  const server = createServer({ keepAliveTimeout: 0 }, ({ method, url = "" }, response) => {
    counters[method === "POST" ? "add" : "get"](url.slice(1)).then(
      (value) => response.end(String(value)),
      (error: unknown) => response.writeHead(500).end(inspect(error)),
    );
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  console.log(JSON.stringify({ level: "info", text: "serving counters" }));
  return server;
}
