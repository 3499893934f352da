// Passes HTTP requests from the listener's thread to the node's thread, and passes the responses
// back. Each request has its own message channel, which is closed when the client's response ends.

import { MessageChannel, type MessagePort } from "node:worker_threads";
import { messageOf } from "@quorate/contracts";
import type { Remote } from "../../access/access-control.ts";
import type { ServiceEnv } from "../context.ts";
import { writesOf } from "../request-writes.ts";
import { earlyProblem } from "../responses/early-problems.ts";
import type { HttpHandler } from "./listener.ts";

type Message = {
  readonly headers: [string, string][];
  readonly body: ReadableStream<Uint8Array> | null;
};

export type RelayedRequest = Message & {
  readonly type: "request";
  readonly method: string;
  readonly url: string;
  readonly address: string | undefined;
  /** The result of validating the client's certificate, if the port asks for one. */
  readonly certificate: ReturnType<NonNullable<Remote["certificate"]>> | undefined;
  readonly replies: MessagePort;
};

type RelayedResponse = Message & { readonly status: number };

/** Runs in the listener's thread. Sends a request to the node and resolves with its response. */
export function relayRequest(
  node: MessagePort,
  request: Request,
  { outgoing, remote }: ServiceEnv["Bindings"],
): Promise<Response> {
  const { port1: replies, port2 } = new MessageChannel();
  if (outgoing === undefined) throw new Error("only the listener's own requests can be relayed");
  // This thread can't see whether the handler wrote anything, so always assume that it did.
  writesOf(outgoing).unattributed = { hasSeenAny: true };
  const { method, url, headers } = request;
  const hasBody = headers.has("transfer-encoding") || Number(headers.get("content-length")) > 0;
  const relayed: RelayedRequest = {
    type: "request",
    method,
    url,
    headers: [...headers],
    body: hasBody ? request.body : null,
    address: remote?.address,
    certificate: remote?.certificate?.(),
    replies: port2,
  };
  node.postMessage(relayed, relayed.body === null ? [port2] : [port2, relayed.body]);
  outgoing.once("close", () => replies.close());
  if (outgoing.destroyed) replies.close();
  return new Promise((resolve) => {
    replies.on("message", ({ body, ...init }: RelayedResponse) =>
      resolve(new Response(body, init)),
    );
    // The client has gone, so nobody will see this response.
    replies.on("close", () => resolve(new Response(null, { status: 503 })));
  });
}

/** Runs in the node's thread. Passes a relayed request to `handler` and sends back its response. */
export async function serveRelayed(relayed: RelayedRequest, handler: HttpHandler): Promise<void> {
  const { replies } = relayed;
  const ended = new AbortController();
  const { signal } = ended;
  replies.on("close", () => ended.abort()).start();
  const response = await respondTo(relayed, handler, signal);
  // The signal cancels the body if the client disconnects, which ends a watch or a download.
  const body = response.body?.pipeThrough(new TransformStream(), { signal }) ?? null;
  const reply: RelayedResponse = { status: response.status, headers: [...response.headers], body };
  replies.postMessage(reply, body === null ? [] : [body]);
}

function respondTo(relayed: RelayedRequest, handler: HttpHandler, signal: AbortSignal) {
  const { method, url, headers, body, address, certificate } = relayed;
  const remote: Remote = {
    ...(address !== undefined && { address }),
    ...(certificate !== undefined && { certificate: () => certificate }),
  };
  let request: Request;
  try {
    request = new Request(url, { method, headers, body, signal, duplex: "half" });
  } catch (error) {
    // `Request` rejects some methods that the HTTP parser accepts, such as TRACE.
    return earlyProblem("QUORATE_REQUEST_INVALID", messageOf(error));
  }
  return handler(request, { remote, request });
}
