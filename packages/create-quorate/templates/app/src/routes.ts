// Defines the HTTP API. Any node can serve any request, so you can put any load balancer in front
// of the cluster.

import { isUtf8 } from "node:buffer";
import type { IncomingMessage, RequestListener } from "node:http";
import { isQuorateError, rejectionOf, type StateNode } from "quorate";
import type { state } from "./index.ts";

type Node = StateNode<typeof state>;
type Reply = { readonly status: number; readonly body: object };

const MAX_BODY_BYTES = 4096;
const statusOfCode: Readonly<Record<string, number>> = {
  QUORATE_INPUT_INVALID: 400,
  QUORATE_COMMAND_FAILED: 500,
};

export function routes(node: Node): RequestListener {
  return (request, response) => {
    const send = ({ status, body }: Reply): void => {
      response.writeHead(status, { "content-type": "application/json" });
      response.end(`${JSON.stringify(body)}\n`);
    };
    handle(node, request).catch(failure).then(send, console.error);
  };
}

async function handle(node: Node, request: IncomingMessage): Promise<Reply> {
  const [path = ""] = (request.url ?? "").split("?");
  const route = `${request.method} ${path}`;
  if (route === "GET /readyz") {
    await node.ready({ timeoutMs: 1000 });
    return { status: 200, body: {} };
  }
  if (route === "POST /bookings") return book(node, request);
  if (route.startsWith("GET /bookings/")) {
    const seat = path.slice("/bookings/".length);
    const guest = await node.read.seats.guest(seat);
    if (guest !== undefined) return { status: 200, body: { seat, guest } };
  }
  return { status: 404, body: { message: "not found" } };
}

async function book(node: Node, request: IncomingMessage): Promise<Reply> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of request) {
    sizeBytes += chunk.length;
    if (sizeBytes <= MAX_BODY_BYTES) chunks.push(chunk);
  }
  if (sizeBytes > MAX_BODY_BYTES) {
    return {
      status: 413,
      body: { message: `the request body is larger than ${MAX_BODY_BYTES} bytes` },
    };
  }
  const body = Buffer.concat(chunks);
  if (!isUtf8(body)) return { status: 400, body: { message: "the request body isn't UTF-8" } };
  const seat = await node.call.seats.book(JSON.parse(body.toString()));
  return { status: 201, body: { seat } };
}

function failure(error: unknown): Reply {
  if (error instanceof SyntaxError) {
    return { status: 400, body: { message: "the request body isn't valid JSON" } };
  }
  const rejected = rejectionOf<typeof state>(error);
  if (rejected !== undefined) return { status: 409, body: rejected };
  if (!isQuorateError(error)) {
    console.error(error);
    return { status: 500, body: { message: "internal error; see the server log" } };
  }
  // Pass the outcome on to the client. If it's "unknown", the booking may have succeeded despite
  // the error.
  const { code, outcome } = error;
  // The text of an exception that a command threw may quote stored data.
  const message = code === "QUORATE_COMMAND_FAILED" ? "see the server log" : error.message;
  return { status: statusOfCode[code] ?? 503, body: { code, message, outcome } };
}
