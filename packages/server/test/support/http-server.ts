// A handler from `Request` to `Response`, mounted in Node's HTTP server.

import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";

type Handler = (request: Request) => Response | Promise<Response>;

/**
 * Returns a server that does not listen yet. A client that leaves cancels the body of its response.
 */
export function httpServer(handle: Handler): Server {
  return createServer((incoming, outgoing) => void respond(handle, incoming, outgoing));
}

async function respond(
  handle: Handler,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of incoming) chunks.push(chunk);
  const { method = "GET", url = "/", headers } = incoming;
  const type = headers["content-type"] ?? "";
  const init = { method, headers: { "content-type": type }, body: Buffer.concat(chunks) };
  const response = await handle(new Request(`http://localhost${url}`, init));
  outgoing.writeHead(response.status, Object.fromEntries(response.headers));
  await pipeline(Readable.from(response.body ?? []), outgoing).catch(() => {});
}
